// Draws that a run has only with `--also NAME`. Each adds faults to the plan from its own random stream, so a new one
// changes no existing seed.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

[[nodiscard]] std::vector<std::string_view> optional_draw_names();

// Applies each requested draw to the plan. The plan stays sorted by time and ends with heal.
void add_optional_draws(scenario& s, std::uint64_t seed, const draws& drawn);

} // namespace troupe::sim
