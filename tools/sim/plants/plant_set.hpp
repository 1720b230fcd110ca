// The plants of one run. The enumerators are in actors/env/plant.hpp.
#pragma once

#include "actors/env/env.hpp"

#include <set>

namespace troupe::sim {

using env::plant;
using plant_set = std::set<plant>;

} // namespace troupe::sim
