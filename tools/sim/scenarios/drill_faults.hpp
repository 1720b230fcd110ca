// The faults of the drills in drills.hpp. Each function replaces the drawn plan.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

inline constexpr duration drill_begins = std::chrono::seconds{30}; // the cluster has formed by then

void plan_no_faults(scenario& s, random_source& random);
void plan_unfenced_node(scenario& s, random_source& random);       // the last node is cut off, and fencing fails
void plan_maybe_unfenced_node(scenario& s, random_source& random); // the same in half of the runs
void plan_slow_probes(scenario& s, random_source& random);
void plan_late_node(scenario& s, random_source& random); // a power cut after which the last node boots late

} // namespace troupe::sim
