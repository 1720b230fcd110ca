// A storm: a few blows within a minute, which may overlap. They are what happens to well-kept machines. What the sweeps
// of the simulator add to find faults of Troupe (disks and agents that lie, wrong calendars) would tell nobody anything
// about his configuration. Pure.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/scenarios/fault.hpp"

namespace troupe::storms {

inline constexpr duration storm_lasts = std::chrono::seconds{60}; // then all is healed

// By time, which counts from the beginning of the storm.
std::vector<sim::fault> draw_blows(const config::cluster& c, std::uint64_t seed);

// "n1 loses its power for 12s".
std::string told(const sim::fault& blow);

} // namespace troupe::storms
