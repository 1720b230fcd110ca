// Parameter changes without a restart.
//
// The daemon that submits a configuration reads its agents' metadata, and lists the resources of which only reloadable
// parameters change (conf/cluster/reloads.hpp). It does the same for a plan. No other change waits for metadata.
//
// A reload does not change where an instance is active, so it needs no action from the leader: the node calls the agent
// and reports the result, as for a monitor. The instance keeps its old definition until then. If the agent rejects the
// new parameters, the stop still gets the old ones, and does not fail and cause fencing.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// Also true if a change was reverted: a reload with the intermediate parameters may already have run.
inline bool awaits_reload(const standing& configured, const holder& h) {
  return configured.reloadable_from && h.definition >= *configured.reloadable_from &&
         h.definition != configured.defined_at;
}

// The instances that their nodes are to reload now.
std::vector<holder_key> due_reloads(const state& s);

} // namespace troupe::cluster
