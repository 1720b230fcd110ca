// Finds a copy of the program that somebody has started outside the cluster.
//
// Equal arguments do not prove that a process is the same service. A copy is therefore never adopted or signalled.
// `troupe status` and `drill` report it, and it blocks a start.
#pragma once

#include "tools/run_command/launch.hpp"
#include "tools/run_command/record.hpp"

#include <set>

namespace troupe::run_command {

// A process with the same user and arguments that no supervisor has started, and that is not in a container.
std::optional<process_stat> find_copy(const launch& how);
// The same for many programs at once, by their keys. To be cheap, it skips processes that have renamed themselves.
// A supervised process is a copy too if its resource is none of `resources`, because the cluster has released it.
std::map<std::string, process_stat> find_copies(const std::map<std::string, launch>& programs,
                                                const std::set<std::string>& resources);

} // namespace troupe::run_command
