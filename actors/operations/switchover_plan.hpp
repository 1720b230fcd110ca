// Everything that a switchover checks before it changes anything, and the choice of its target. Pure.
#pragma once

#include "actors/operations/switchover_route.hpp"
#include "messages/causes/catalog.hpp"

namespace troupe::operations::switching {

inline constexpr std::size_t max_candidates = 8;       // targets that are examined if the request names none
inline constexpr std::size_t max_comparison_nodes = 2; // that repeat an inconclusive check

struct examination {
  switchover_progress progress{};      // of the phase `moving`
  std::vector<cause> obstacles{};      // the most important one first
  std::vector<check_request> checks{}; // all that were asked for
  bool checks_pending = false;         // then the obstacles are not complete
  duration longest{};                  // if every action takes as long as its timeout
};

examination examine(const context& c, const switchover& what);

// The first resource that these claims would stop or demote for good. `to`: where they move the subject.
std::optional<cause> loss_by(const context& c, const std::vector<effect>& claims, const node_name& to);

// The first of the switched resources that would not stay where it is assigned.
std::optional<cause> next_move(const context& c, const switchover_progress& p, cause_kind kind);

} // namespace troupe::operations::switching
