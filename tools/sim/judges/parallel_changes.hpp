// I17: no operator's change is lost to another one that was made at the same time (docs/reference/changes.md).
#pragma once

#include "tools/sim/observer.hpp"

#include <memory>

namespace troupe::sim {

std::unique_ptr<observer> parallel_changes_are_merged(); // it compares the start timeouts, which the draw changes
std::unique_ptr<observer> restores_keep_newer_requests();

} // namespace troupe::sim
