// Takes back the engine's moves that help no resource that serves. The engine makes them for the sake of a resource
// that is down, that is only being retried, or that the repair has placed elsewhere.
#pragma once

#include "actors/scheduler/repair/repair.hpp"
#include "actors/scheduler/repair/search.hpp"

namespace troupe::scheduler::repair {

enum class undone : std::uint8_t {
  unless_scores_gain, // in their sum
  only_ties,          // moves of resources with stickiness, if no resource gains by its scores
};

// `domain` has the roles that can serve, and `present` is the part of the present placement that does.
void undo_needless_moves(const problem& p, const rule_set& rules, const rule_index& index, searcher& search,
                         const grid& domain, const grid& present, undone which, outcome& result);

} // namespace troupe::scheduler::repair
