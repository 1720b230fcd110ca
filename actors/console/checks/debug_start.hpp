// `troupe debug-start` is one ordinary start action, requested by an operator instead of the leader. The kernel refuses
// a second copy as for any start [K1], and the cluster tracks the instance from then on, so an interrupted client
// leaves nothing to undo. The action ignores the target role, fail counts and maintenance. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

namespace troupe::console::checks {

// The action, or why the resource must not start on that node now.
result<command::act> debug_start_action(const cluster::state& s, const debug_start& asked);

} // namespace troupe::console::checks
