// Derives from the state what the replica needs to compare its log with a peer's (consensus/fork_check.hpp). Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/consensus/forks/fork_check.hpp"

namespace troupe::cluster {

// For the state at genesis, or from a snapshot.
std::shared_ptr<const consensus::history_update> whole_history(const state& s);
// For a slot that followed command `before`. Null: it had no join and no configuration change.
std::shared_ptr<const consensus::history_update> history_since(const state& s, log_index before,
                                                               const std::vector<record_key>& touched);

} // namespace troupe::cluster
