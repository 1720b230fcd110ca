// Findings about wrong plugs, and about nodes that are still off after fencing.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

std::vector<finding> plug_findings(const cluster::state& s);

} // namespace troupe::console
