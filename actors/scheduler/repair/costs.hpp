// What it costs to change a placement. The cost is a sum over the changed cells, and no change is free, so the cost of
// some changes is a lower bound for all placements that include them.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

#include <optional>

namespace troupe::scheduler::repair {

// An earlier member outweighs all later ones.
struct cost {
  std::int64_t drawbacks = 0;
  std::int64_t requests = 0;  // a resource is not on a node with a score of infinity
  std::int64_t promotion = 0; // a primary moves, or is not the best replica
  std::int64_t moves = 0;     // also stops, demotions and restarts
  std::int64_t score = 0;     // less than on the best node
  std::int64_t changes = 0;

  cost& operator+=(const cost& other);
  auto operator<=>(const cost&) const = default;
};

// Sets the restarts of each resource.
void count_restarts(problem& p, const rule_index& index);

class cost_model {
public:
  cost_model(const problem& p, const grid& start);
  [[nodiscard]] cost of(position at, role_set role);
  [[nodiscard]] cost of(const grid& placement);

private:
  struct summary { // of one resource
    std::int32_t best_score = 0, best_rank = 0;
    bool has_primary = false;
    bool is_displaced = false; // `start` takes it from a node on which it could stay
  };
  const summary& summary_of(std::size_t resource);

  const problem& problem_;
  const grid& start_;
  std::vector<std::optional<summary>> summaries_;
};

// How well a placement follows the preferences; more is better.
struct merit {
  std::int64_t fitness = 0; // the negative of the drawbacks
  std::int64_t score = 0;

  merit& operator+=(const merit& other) { return *this = {fitness + other.fitness, score + other.score}; }
  auto operator<=>(const merit&) const = default;
};
[[nodiscard]] merit merit_of(const problem& p, const grid& placement);
[[nodiscard]] merit merit_of(const problem& p, const grid& placement, std::size_t resource);

} // namespace troupe::scheduler::repair
