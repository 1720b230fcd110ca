// The moves that would let a resource run, and that the repair declines because they disturb a protected instance.
#pragma once

#include "actors/scheduler/repair/search.hpp"

namespace troupe::scheduler::repair {

inline constexpr std::size_t max_offered_moves = 3;

struct offered_move { // the resources that must run with it follow
  std::size_t resource = 0, from = 0, to = 0;
  bool is_primary = false;
  bool needs_ban = false; // one of them leaves a node with a score of infinity
};

// The first of the moves is possible without the others. Empty: no such moves let the resource take the role.
[[nodiscard]] std::vector<offered_move> moves_that_help(const problem& p, const grid& serving, const term& goal);

} // namespace troupe::scheduler::repair
