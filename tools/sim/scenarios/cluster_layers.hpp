// Additions to a drawn cluster that need several keys at once. Each brings its own resources, so the cluster can still
// run completely. Single keys come from drawn_keys.hpp.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/scenarios/draws.hpp"

namespace troupe::sim {

inline constexpr std::string_view drawn_ticket = "licence";

void add_cluster_layers(config::cluster& c, const draws& drawn, random_source random);

} // namespace troupe::sim
