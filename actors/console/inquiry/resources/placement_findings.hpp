// What the scheduler cannot put right: a mandatory rule that stays broken, a search that has reached its limit, and
// a move that is left to the operator.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/console/findings/resources.hpp"

namespace troupe::scheduler {
struct offer;
}

namespace troupe::console {

[[nodiscard]] finding finding_of(const scheduler::offer& offered);

void add_placement_findings(std::vector<finding>& out, const cluster::state& s, const resource_report& services);

} // namespace troupe::console
