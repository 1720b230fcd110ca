// Where each resource may run and be promoted, whatever the other resources do. Read from the engine's input.
#pragma once

#include "actors/scheduler/native/placement_facts.hpp"
#include "actors/scheduler/repair/grid.hpp"

#include <map>

namespace troupe::scheduler {

class allowed_nodes {
public:
  // The engine adds colocations to the scores, so call this before it runs.
  allowed_nodes(const placement_facts& input, const situation& now);

  struct promotion {
    std::optional<std::int32_t> by_agent{};
    std::int32_t by_locations = 0;
  };
  [[nodiscard]] std::int32_t score_at(repair::position at) const { return scores_[at]; }
  [[nodiscard]] promotion promotion_at(repair::position at) const;

  // The engine can outweigh a finite negative score with colocations. Such a node is allowed only where it has done so.
  [[nodiscard]] repair::grid domain(const situation& now, const repair::grid& proposal) const;

private:
  void add_promotions(const situation& now, const repair::grid& proposal, repair::grid& domain) const;

  repair::matrix<std::int32_t> scores_;
  std::map<std::size_t, std::vector<promotion>> promotions_; // of promotable resources, by node
  std::vector<std::uint8_t> is_usable_;                      // by node
};

} // namespace troupe::scheduler
