// Exhaustive search for a placement that obeys the rules.
#pragma once

#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <functional>

namespace troupe::supervisor::brute_force {

using requirement = std::function<bool(std::size_t resource, instances where)>;

// A legal placement in which each resource meets the requirement. The search begins with the resource `first`, and
// tries the nodes in `preferred` before others.
std::optional<layout> find_layout(const rules& all, const requirement& required, std::size_t first,
                                  const layout& preferred);

} // namespace troupe::supervisor::brute_force
