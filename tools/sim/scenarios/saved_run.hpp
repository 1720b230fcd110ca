// All that a scenario file can hold: a fault plan, and optionally the seed, the draws and the cluster. With all of
// them, the seed decides only the timing, the sizes of files and messages, and the choices that operators and aimed
// draws make during the run.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

struct saved_run {
  scenario plan;
  std::optional<std::uint64_t> seed;
  std::optional<std::set<std::string>> draw_names; // unset: the seed selects them
  bool calm = false;                               // see world_options
  // A cluster.toml, or empty. Leading empty lines give it the line numbers of the scenario file.
  std::string cluster;
};

// Reports errors like parse_scenario(). It checks neither the names of the draws nor the cluster.
result<saved_run> parse_saved_run(const std::string& text, const std::string& file);

} // namespace troupe::sim
