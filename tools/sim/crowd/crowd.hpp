// A cloud's cluster in the simulator: three nodes that keep the log, and light ones by the hundred. It forms, rests,
// and loses some of its light nodes, under the eyes of all judges. What it shows is how times and costs grow with the
// number of nodes, which no one computer could show with real daemons.
//
// Each node runs an instance of one clone. Each of the first few light ones also runs a service of its own, and is
// lost.
#pragma once

#include "tools/sim/world.hpp"

namespace troupe::crowd {

inline constexpr std::size_t full_nodes = 3;
inline constexpr std::size_t lost_nodes = 3;
inline constexpr std::size_t fewest_light = 2 * lost_nodes + 1; // so that the loss brake has nothing to say
inline constexpr std::size_t most_light = config::max_nodes - full_nodes;

// Between these nothing is asked of the cluster, and the links that its forming needed have ended.
inline constexpr instant rests_from{std::chrono::seconds{90}};
inline constexpr instant rests_until{std::chrono::seconds{120}};

result<sim::world_options> world_of(std::size_t light, std::uint64_t seed);

} // namespace troupe::crowd
