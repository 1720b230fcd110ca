// Somebody's configuration as the simulator can run it. Nodes, votes, timers, groups, clones, rules and fence levels
// stay as they are. Each agent becomes the simulated one, each fence device a power switch; parameters, and so all
// passwords, are left behind, and nobody is alerted. Pure.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::storms {

// What was measured of the real ones. What is not here takes a fraction of a second.
struct measured_times {
  std::map<resource_name, duration> starts;
  duration fencing{};
};

config::cluster stand_in(config::cluster real, const measured_times& times);

} // namespace troupe::storms
