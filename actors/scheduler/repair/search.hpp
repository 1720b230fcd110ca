// Finds the cheapest change of a legal placement that meets given quotas.
//
// The search takes the broken rule or unmet quota with the fewest remedies, and tries each: first one, then the next
// with the first excluded, and so on. That covers every placement exactly once, and touches only the cells that a
// violation leads to, so the work depends on the difficulty of the problem and hardly on the size of the cluster.
// Rejected: a SAT or constraint solver. The result must be the same on every node and in every version of a library.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

#include <optional>

namespace troupe::scheduler::repair {

// A step is about one cell that is read, or a few nanoseconds.
inline constexpr std::size_t max_search_steps = 1'000'000; // of one search, and the next ones for each cell
inline constexpr std::size_t max_steps_per_cell = 20;
inline constexpr std::size_t max_full_searches = 8;     // one set of resources may use the steps of this many
inline constexpr std::size_t min_search_steps = 20'000; // each further search still gets these
inline constexpr std::size_t max_search_depth = 2'048;

struct search_result {
  std::optional<grid> placement{};
  bool limit_reached = false; // without a placement: one may exist; with one: a cheaper one may exist
};

// Runs the searches for one set of resources, which share a number of steps.
class searcher {
public:
  explicit searcher(const problem& p);

  // `start` obeys the rules. With `to_beat`, only a cheaper placement is returned.
  [[nodiscard]] search_result run(const rule_set& rules, const rule_index& index, const grid& start, const grid& domain,
                                  const quotas& wanted, const grid* to_beat = nullptr);

private:
  const problem& problem_;
  std::size_t steps_per_search_, steps_left_;
};

} // namespace troupe::scheduler::repair
