// Optional draws that tempt nodes to power each other off, and power cuts with resources that need a power proof.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

// Each of these adds to the plan.
void draw_failing_stops(scenario& s, random_source& random);
// A machine loses power. Its first level falls silent if it has a second, and only one node reaches its other devices.
void draw_silent_devices(scenario& s, random_source& random);
void draw_fence_outage(scenario& s, random_source& random);
void draw_power_only(scenario& s, random_source& random);
// A node is fenced, returns on one of its two power supplies, and has to be fenced again.
void draw_one_supply(scenario& s, random_source& random);

// Gives the cluster the devices and resources that these draws and `queued-off` need.
void adapt_to_fencing_draws(config::cluster& c, const draws& drawn);

} // namespace troupe::sim
