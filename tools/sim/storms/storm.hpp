// One storm over one configuration: the cluster forms and comes to rest, the blows fall, all is healed, and the
// services get time to come back. Every ten seconds somebody switches on what was fenced, and says `troupe cleanup`.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"
#include "tools/sim/storms/outcome.hpp"
#include "tools/sim/trace.hpp"

namespace troupe::storms {

inline constexpr duration comes_back_within = std::chrono::minutes{5}; // after the storm, beside what its starts take

// `c`: a stand-in. An error: the simulator itself did not get through.
result<storm_outcome> run_storm(const config::cluster& c, std::uint64_t seed, sim::trace::line_sink trace = {});

} // namespace troupe::storms
