// When this node last had contact with a quorum, before it lost it. Its next join carries that date, and outages that
// nobody could record in time begin there. Pure.
//
// After a restart it is the last write to the data directory: even an idle cluster writes every 10 seconds.
#pragma once

#include "messages/types/time.hpp"

#include <optional>

namespace troupe::cluster {

class contact_gap {
public:
  explicit contact_gap(stamp last_written = {})
    : began_(last_written) {}

  void note(bool has_leader, instant now, stamp date) {
    if (has_leader == ended_.has_value()) return;
    if (!has_leader && now - *ended_ > stable_after) {
      began_ = date;
      is_from_disk_ = false;
    }
    ended_ = has_leader ? std::optional(now) : std::nullopt;
  }

  // 0: there was no gap recently, or its begin is unknown. A light node writes no log.
  [[nodiscard]] stamp last_contact(instant now, bool is_light) const {
    return (ended_ && now - *ended_ > explains_joins_for) || (is_light && is_from_disk_) ? stamp{} : began_;
  }

private:
  static constexpr duration stable_after = std::chrono::seconds{3};        // a shorter contact does not end a gap
  static constexpr duration explains_joins_for = std::chrono::minutes{10}; // a node first finishes its stops

  stamp began_;
  std::optional<instant> ended_{};
  bool is_from_disk_ = true;
};

} // namespace troupe::cluster
