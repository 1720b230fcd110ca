// Findings about failed tracks of addresses, and about interfaces without carrier.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

std::vector<finding> tracking_findings(const cluster::state& s);

} // namespace troupe::console
