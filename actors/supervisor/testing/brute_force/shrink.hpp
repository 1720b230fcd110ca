// Reduces a failing scenario to one that a person can read.
#pragma once

#include "actors/supervisor/testing/brute_force/judge.hpp"

namespace troupe::supervisor::brute_force {

// Removes events, resources, constraints and keys for as long as a defect of this kind remains.
scenario shrink(scenario failing, defect_kind kind);

} // namespace troupe::supervisor::brute_force
