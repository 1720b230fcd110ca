// Converts between the options of a world and a scenario file that holds a complete run.
#pragma once

#include "tools/sim/scenarios/saved_run.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

// The file omits the keys and addresses of the nodes, which come from their machines. It has no cluster if a script
// brings its own.
std::string complete_scenario(const world_options& options);

// Replaces the parts of `options` that the file holds. `file` is its name, for error messages.
result<world_options> with_saved_run(world_options options, saved_run saved, const std::string& file);

} // namespace troupe::sim
