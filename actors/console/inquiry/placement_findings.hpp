// What the scheduler cannot put right: a mandatory rule that stays broken, and a search that has reached its limit.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/console/inquiry/services.hpp"

namespace troupe::console {

void add_placement_findings(std::vector<finding>& out, const cluster::state& s, const service_lines& services);

} // namespace troupe::console
