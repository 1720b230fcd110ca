// The health of a node: what its attributes "#health..." come to, as agents such as HealthCPU and HealthSMART set them.
#pragma once

#include "actors/cluster/state.hpp"

#include <string_view>

namespace troupe::cluster {

inline constexpr std::string_view health_prefix = "#health";

// What is added to every score there; 0 where the configuration does not ask for it.
score health_of(const state& s, const node_name& node);

} // namespace troupe::cluster
