// Judges a whole status, and then cuts it to the limits of an answer. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/findings/catalog.hpp"

namespace troupe::console {

// One cause is one problem, the worst first. Findings about the same node, resource or device form a group, led by the
// kind that comes first in kinds.hpp. Without quorum, all node groups join the quorum group. A resource that does not
// serve is listed under its root cause. A notice is a problem without consequences. `found` must be described.
[[nodiscard]] std::vector<problem> group_by_cause(const node_status& s, std::vector<finding> found);

[[nodiscard]] health_report assess_health(const node_status& s); // not limited in size

inline constexpr std::size_t max_places_shown = 16'384; // of all resources together; further ones come without
inline constexpr std::size_t max_problems_of_a_kind = 50;
inline constexpr std::size_t max_problem_bytes = std::size_t{1} << 20; // of all problems together

// `all` has the worst first. A problem of kind `truncated` counts the omitted ones, and has their worst urgency.
[[nodiscard]] std::vector<problem> limited_problems(std::vector<problem> all);

// `rows` limits each list that grows with the resources. The rows of the worst problems are kept first, and those of
// stopped resources last.
[[nodiscard]] node_status status_answer(node_status whole, std::size_t rows = max_rows);

} // namespace troupe::console
