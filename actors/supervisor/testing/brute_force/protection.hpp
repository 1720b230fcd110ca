// What a repair may cost, written from docs/reference/placement.md. It shares no code with the scheduler.
#pragma once

#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <optional>
#include <set>

namespace troupe::supervisor::brute_force {

bool is_optional(const config::cluster& c, std::size_t resource);

// The resources that may be protected against `gaining`, by any reading. `unyielding` never move for another one.
std::set<std::size_t> spared_for(const config::cluster& c, const rules& lenient, std::size_t gaining,
                                 const std::set<std::size_t>& unyielding);

// A legal placement that leaves `disturbed` as it was before, disturbs nothing else, and takes nothing from the
// resources that are allowed to disturb it. Nothing if its own scores may have moved it.
std::optional<layout> without_disturbance(const config::cluster& c, const std::vector<event>& in_effect,
                                          const rules& strict, std::size_t disturbed, const layout& before,
                                          const layout& now);

} // namespace troupe::supervisor::brute_force
