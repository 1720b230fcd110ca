// Findings about wrong plugs, and about nodes that are still off after fencing.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

std::vector<finding> plug_findings(const cluster::state& s);

// The nodes that a device powers on after their fencing, for as long as `boot-grace` lets a boot take.
std::vector<finding> booting_nodes(const cluster::state& s, stamp now);

} // namespace troupe::console
