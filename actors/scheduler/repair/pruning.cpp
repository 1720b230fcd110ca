#include "actors/scheduler/repair/pruning.hpp"

namespace troupe::scheduler::repair {

namespace pruning_detail {

bool applies(enforced which, source::kind kind) {
  if (which == enforced::all_rules || kind == source::kind::group) return true;
  return (kind == source::kind::order) == (which == enforced::only_orders);
}

// Each change only lowers a cell, so this ends.
void narrow_at(const rule_set& rules, const rule_index& index, grid& domain, std::vector<check> open) {
  while (!open.empty()) {
    const auto c = open.back();
    open.pop_back();
    const auto* r = rules.relation_at(c.rule);
    if (r == nullptr || r->apart || !is_broken(rules, c, domain)) continue;
    const position at{r->subject.resource, c.node};
    const auto rest = without(domain[at], r->subject.roles);
    if (rest == 0) continue; // it is unmanaged
    domain[at] = rest;
    index.add_checks(at, open);
  }
}

} // namespace pruning_detail

grid pruned(const rule_set& rules, const rule_index& index, grid placement, const grid& domain, enforced which) {
  placement.for_each_position([&](position at) {
    auto& role = placement[at];
    const auto kept = static_cast<role_set>(domain[at] & (role | roles_below(role)));
    role = std::bit_floor(kept != 0 ? kept : domain[at]);
  });
  for (auto open = violations(rules, placement); !open.empty();) {
    const auto c = open.back();
    open.pop_back();
    if (!pruning_detail::applies(which, rules.source_of(c.rule).is) || !is_broken(rules, c, placement)) continue;
    for (const auto& [at, roles] : remedies(rules, c, placement)) {
      const auto lower = static_cast<role_set>(domain[at] & roles & roles_below(placement[at]));
      if (lower == 0) continue;
      placement[at] = std::bit_floor(lower);
      index.add_checks(at, open);
      break;
    }
  }
  return placement;
}

void narrow(const rule_set& rules, const rule_index& index, grid& domain) {
  pruning_detail::narrow_at(rules, index, domain, violations(rules, domain));
}

void rule_out(const rule_set& rules, const rule_index& index, grid& domain, std::size_t resource, role_set roles) {
  std::vector<check> open;
  for (std::size_t n = 0; n < domain.nodes(); ++n) {
    auto& cell = domain[{resource, n}];
    if ((cell & roles) == 0 || without(cell, roles) == 0) continue;
    cell = without(cell, roles);
    index.add_checks({resource, n}, open);
  }
  pruning_detail::narrow_at(rules, index, domain, std::move(open));
}

} // namespace troupe::scheduler::repair
