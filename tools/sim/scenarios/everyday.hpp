// What goes wrong on any day, beside the plan's own trouble: services die, lose their role, or fail a monitor now and
// then, a start fails for a while, and the first of two fence devices has a wrong password. In half of the runs; drawn
// by itself, so that the rest of a plan is as it would be without.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

void add_everyday(scenario& s, std::uint64_t seed);

} // namespace troupe::sim
