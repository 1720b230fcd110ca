// Optional draws with network faults that a cluster must tolerate. Each adds to the plan.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

// With this draw each machine has an address on both networks.
inline constexpr std::string_view two_networks_draw = "two-networks";

// Large packets are dropped, and later a machine loses power.
void draw_mtu_black_hole(scenario& s, random_source& random);
// The two networks fail in turn, completely or only for TCP.
void draw_network_failures(scenario& s, random_source& random);
// All machines lose power and boot with new addresses, before their switch does.
void draw_renumbering(scenario& s, random_source& random);

} // namespace troupe::sim
