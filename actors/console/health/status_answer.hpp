// Makes the answer to a status request: judges the whole status, and then cuts it to the limits of an answer. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

inline constexpr std::size_t max_places_shown = 16'384; // of all resources together; further ones come without
inline constexpr std::size_t max_problems_of_a_kind = 50;
inline constexpr std::size_t max_problem_bytes = std::size_t{1} << 20; // of all problems together

// `all` has the worst first. A problem of kind `truncated` counts the omitted ones, and has their worst urgency.
[[nodiscard]] std::vector<problem> limited_problems(std::vector<problem> all);

// `rows` limits each list that grows with the resources. The rows of the worst problems are kept first, and those of
// stopped resources last.
[[nodiscard]] node_status status_answer(node_status whole, std::size_t rows = max_rows);

} // namespace troupe::console
