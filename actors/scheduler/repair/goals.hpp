// Improves a placement goal by goal. A goal is that a resource runs, is promoted, or has a number of instances.
//
// The goals are taken in the order of their importance. Each one is kept if some placement meets it together with all
// that were kept before. So no result can gain a goal without losing one that comes earlier. No goal
// is met at the cost of an instance that is protected against it.
#pragma once

#include "actors/scheduler/repair/protection.hpp"
#include "actors/scheduler/repair/search.hpp"

#include <set>

namespace troupe::scheduler::repair {

// The cells that must not change for the sake of these resources, because they have no influence on them.
[[nodiscard]] std::vector<literal> beyond_influence(const problem& p, const rule_index& index, const grid& placement,
                                                    const std::vector<std::size_t>& resources);

class goal_seeker {
public:
  // `start` obeys the rules and is within the domain.
  goal_seeker(const problem& p, const rule_set& rules, const rule_index& index, const protection& guards,
              searcher& search, grid start, grid domain);

  // Lets as many resources run as can, and gives the clones the instances that `proposed` or `present` has.
  // `present` is also tried as a whole, so a placement that was found once is not lost to the search limit.
  void serve(const grid& proposed, const grid& present);
  // Replaces the result by the cheapest change of `start` that is as good.
  void minimize_moves();
  // Adds instances without moving one that is present.
  void fill_clones();

  [[nodiscard]] const grid& result() const { return best_; }
  [[nodiscard]] const std::set<std::size_t>& undecided() const { return undecided_; } // the search limit was reached
  [[nodiscard]] const std::set<std::size_t>& declined() const { return declined_; }

private:
  struct goal {
    std::size_t resource = 0;
    role_set roles = active;
    std::size_t count = 1;
  };
  [[nodiscard]] std::vector<goal> goals_in_order(const quotas& proposed, const quotas& present) const;
  void defer_blocked(std::vector<goal>& goals) const;
  [[nodiscard]] bool is_possible(const goal& g) const;
  bool reach(const goal& g, const grid& present);
  bool adopt(search_result found);

  const problem& problem_;
  const rule_set& rules_;
  const rule_index& index_;
  const protection& protection_;
  searcher& search_;
  grid start_, domain_, best_;
  quotas counts_, kept_; // of `best_`; of the goals so far
  std::set<std::size_t> undecided_;
  std::set<std::size_t> declined_; // down, possibly because other instances are protected
};

} // namespace troupe::scheduler::repair
