// Finds a time in which the whole cluster had no quorum, from the absences that its voters reported when they joined.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// The dates of such a gap, if `node` has neither joined nor reported since. The gap is long enough for a node to stop
// its resources.
[[nodiscard]] std::optional<outages::absence> unheard_since_gap(const state& s, const node_name& node);

} // namespace troupe::cluster::outage_rules
