// Data below oldest_level is imported (docs/internals/safety-consensus.md#importing-old-data).
//
// The rules that wrote such a log are gone, so a replay only gives a provisional state, which can differ between nodes.
// Nothing acts on it. It ends when the node installs a snapshot of a supported level, or when a leader logs its own
// result, which all nodes adopt. tools/migrate implements this interface; no actor knows the old formats.
#pragma once

#include "actors/cluster/rules/apply.hpp"

#include <functional>
#include <memory>

namespace troupe::cluster {

class importer {
public:
  virtual ~importer() = default;

  virtual result<state> form(const genesis& old) = 0;
  virtual result<state> read_snapshot(byte_view old) = 0;
  // Applies the next entry, and expands a patch in `entry`. After a failure, the state is of no use.
  virtual result<applied> apply(state& provisional, result<command::command>& entry) = 0;
  // The state at known_level that all nodes adopt. It takes the next log index.
  virtual state finish(state provisional, stamp cluster_time, stamp date) = 0;
};

// The argument is the content of the history files, oldest first.
using importer_factory = std::function<std::shared_ptr<importer>(std::vector<byte_buffer> history)>;

// Reads a snapshot of any level. `old_data` may be null.
result<state> read_any_snapshot(byte_view bytes, importer* old_data);

// The state in an import entry. Fails, on all nodes alike, unless it directly follows `before`.
result<state> read_import(const state& before, byte_view snapshot);

} // namespace troupe::cluster
