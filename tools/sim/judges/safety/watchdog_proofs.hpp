// Judges of what a watchdog must not cost.
#pragma once

#include "tools/sim/observer.hpp"

#include <memory>

namespace troupe::sim {

// I8: a stop that is ordered for a dead node leaves the node's watchdog proof valid.
std::unique_ptr<observer> stop_keeps_watchdog_proof();
// I9: the watchdog does not reset one of two voters while its daemon runs.
std::unique_ptr<observer> survivor_is_not_reset();

} // namespace troupe::sim
