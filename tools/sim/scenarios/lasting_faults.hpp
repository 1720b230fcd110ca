// The unattended phase, after TigerBeetle's liveness mode. The faults of one quorum end. Those of the other machines
// stay, and the operators stop repairing. A cluster that recovers only because every fault ends soon fails here.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

inline constexpr duration unattended_time = std::chrono::seconds{150};

// Extends the plan, which must not have its final heal yet.
void add_unattended_phase(scenario& s, random_source& random);

} // namespace troupe::sim
