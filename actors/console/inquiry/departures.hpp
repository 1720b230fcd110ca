// Two nodes that are told to leave in the same moment each find that the cluster can spare them. So each first marks
// itself in the log, which puts them in an order, and then counts those before it as gone. Pure.
//
// Rejected: the standby that a leaving node gives itself as that mark. Its services would begin to move before it is
// known that it may go, and an operator's standby may stand in its place.
#pragma once

#include "actors/cluster/leaving_mark.hpp"
#include "actors/cluster/state.hpp"

#include <optional>
#include <string>

namespace troupe::console {

using cluster::leaving_mark;

// What it would cost if `self` went behind those that were marked before it; empty: nothing, or there are none.
std::string cost_behind_others(const cluster::state& s, const node_name& self);

} // namespace troupe::console
