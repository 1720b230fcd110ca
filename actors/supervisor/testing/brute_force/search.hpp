// Exhaustive search for a placement that obeys the rules.
#pragma once

#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <cstdint>
#include <functional>

namespace troupe::supervisor::brute_force {

using requirement = std::function<bool(std::size_t resource, instances where)>;

// A legal placement in which each resource meets the requirement. The search begins with the resource `first`, and
// tries the nodes in `preferred` before others. It gives up, and finds nothing, after `max_steps` choices.
std::optional<layout> find_layout(const rules& all, const requirement& required, std::size_t first,
                                  const layout& preferred, std::size_t max_steps = SIZE_MAX);

} // namespace troupe::supervisor::brute_force
