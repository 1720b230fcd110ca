// A new address is placed when all online nodes have reported on its conditions. Otherwise it would start on the node
// that reports first, and move a moment later. The nodes bound this wait: they report a slow check as unknown.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::supervisor {

std::set<resource_name> awaiting_first_results(const cluster::state& s);

} // namespace troupe::supervisor
