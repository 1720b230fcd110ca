// Random scenarios with 2 to 4 nodes and up to 7 resources. Validation accepts each configuration.
#pragma once

#include "actors/supervisor/testing/brute_force/scenario.hpp"

namespace troupe::supervisor::brute_force {

enum class feature_range : std::uint8_t {
  all,
  common, // only features that mean the same in Pacemaker, and no events
};

scenario draw_scenario(std::uint64_t seed, feature_range range = feature_range::all);

bool is_valid(const config::cluster& c);

} // namespace troupe::supervisor::brute_force
