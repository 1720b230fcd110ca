// The content of a snapshot, independent of its encoding and of the tables that hold the records.
#pragma once

#include "messages/command/records.hpp"
#include "messages/public_limits.hpp"
#include "messages/types/digest.hpp"

#include <functional>

namespace troupe::cluster {

inline constexpr std::size_t max_snapshot = public_limits::snapshot_bytes;

struct snapshot_header {
  log_index index;
  stamp now;
  digest content; // of the whole state
};

template <class Key>
using key_and_record = std::pair<const Key*, const record_of_t<Key>*>;
using record_view = of_all_records<std::variant, key_and_record>;

struct snapshot_entry {
  record_view record;
  log_index version;
  reason why;
  log_index cause;
};

// Receives each decoded entry. The record is valid only during the call.
using entry_sink = std::function<void(const snapshot_entry&)>;

} // namespace troupe::cluster
