// Finds a copy of the program that somebody has started outside the cluster.
//
// Equal arguments do not prove that a process is the same service. A copy is therefore only reported, by `troupe
// drill`, and is never adopted or signalled.
#pragma once

#include "tools/run_command/launch.hpp"
#include "tools/run_command/record.hpp"

namespace troupe::run_command {

// A process with the same user and arguments that no supervisor has started, and that is not in a container.
std::optional<process_stat> find_copy(const launch& how);

} // namespace troupe::run_command
