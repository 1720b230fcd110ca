// What the console reports about stalled nodes. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/consensus.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

finding stall_finding(const consensus::stalled_node& stalled);

} // namespace troupe::console
