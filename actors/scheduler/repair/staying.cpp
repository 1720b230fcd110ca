#include "actors/scheduler/repair/staying.hpp"

#include "actors/scheduler/repair/costs.hpp"
#include "actors/scheduler/repair/pruning.hpp"

namespace troupe::scheduler::repair {

namespace staying_detail {

// A retry keeps the node that the engine has chosen for it, except that it never displaces a primary.
grid domain_for_undo(const problem& p, grid domain, const grid& present, const outcome& result, bool keeps_retries) {
  const auto serving = counts_in(result.serving);
  domain.for_each_position([&](position at) {
    const auto role = result.placement[at];
    if (role > result.serving[at] || serving[at.resource].instances == 0) domain[at] = p.options[at].allowed;
    domain[at] &= roles_from(std::min(result.serving[at], present[at]));
    if (keeps_retries && (p.options[at].failed & role) != 0) domain[at] &= roles_from(role);
  });
  return domain;
}

bool any_gains(const problem& p, const grid& before, const grid& after) {
  for (std::size_t r = 0; r < before.resources(); ++r)
    if (merit_of(p, before, r) < merit_of(p, after, r)) return true;
  return false;
}

} // namespace staying_detail

void undo_needless_moves(const problem& p, const rule_set& rules, const rule_index& index, searcher& search,
                         const grid& domain, const grid& present, undone which, outcome& result) {
  for (std::size_t r = 0; r < present.resources(); ++r) {
    if (which == undone::only_ties && (p.has_finite_colocations || p.resources[r].stickiness <= 0)) continue;
    std::vector<literal> back;
    for (std::size_t n = 0; n < present.nodes(); ++n)
      if (const auto role = present[{r, n}]; role > result.placement[{r, n}] && (domain[{r, n}] & role) != 0)
        back.push_back({{r, n}, roles_from(role)});
    if (back.empty() || count_of(result.serving, r, active) == 0) continue;
    const bool is_primary = std::ranges::count(back, promoted, &literal::roles) > 0;
    auto allowed = staying_detail::domain_for_undo(p, domain, present, result, !is_primary);
    for (const auto& [at, roles] : back) allowed[at] &= roles;
    auto found = search.run(rules, index, result.placement, allowed, counts_in(result.placement)).placement;
    if (!found) continue;
    auto serving = pruned(rules, index, *found, domain);
    if (!violations(rules, serving).empty() || any_exceeds(counts_in(result.serving), counts_in(serving)) ||
        merit_of(p, serving) < merit_of(p, result.serving) ||
        (which == undone::only_ties && staying_detail::any_gains(p, serving, result.serving)))
      continue;
    result.placement = std::move(*found);
    result.serving = std::move(serving);
  }
}

} // namespace troupe::scheduler::repair
