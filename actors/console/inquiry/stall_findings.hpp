// What the console reports about stalled nodes. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/consensus.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

finding stall_finding(const consensus::stalled_node& stalled);

// Why `self` must not leave while these nodes are stalled. Empty if the remaining voters keep quorum.
std::string leave_refusal(const cluster::state& s, const node_name& self,
                          const std::vector<consensus::stalled_node>& stalled);

} // namespace troupe::console
