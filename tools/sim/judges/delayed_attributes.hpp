#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

std::unique_ptr<observer> delayed_attributes();

} // namespace troupe::sim
