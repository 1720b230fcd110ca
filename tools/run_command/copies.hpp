// Finds a copy of the program that somebody has started outside the cluster.
//
// Equal arguments do not prove that a process is the same service. A copy is therefore only reported, by `troupe
// status` and `drill`, and is never adopted or signalled.
#pragma once

#include "tools/run_command/launch.hpp"
#include "tools/run_command/record.hpp"

namespace troupe::run_command {

// A process with the same user and arguments that no supervisor has started, and that is not in a container.
std::optional<process_stat> find_copy(const launch& how);
// The same for many programs at once, by their keys. To be cheap, it skips processes that have renamed themselves.
std::map<std::string, process_stat> find_copies(const std::map<std::string, launch>& programs);

} // namespace troupe::run_command
