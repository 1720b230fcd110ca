// I14, from level 10 on: records belong to an object, and claims to an origin.
#pragma once

#include "tools/sim/observer.hpp"

#include <memory>

namespace troupe::sim {

std::unique_ptr<observer> claims_end_by_their_origin();
std::unique_ptr<observer> records_end_with_their_object();
std::unique_ptr<observer> starts_and_stops_hold();

} // namespace troupe::sim
