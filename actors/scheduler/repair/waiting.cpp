#include "actors/scheduler/repair/waiting.hpp"

#include "actors/scheduler/repair/pruning.hpp"

#include <utility>

namespace troupe::scheduler::repair {

namespace waiting_detail {

// Whether an order would keep this cell from taking the role. `placement` is unchanged afterwards.
bool would_wait(const problem& p, const rule_index& index, grid& placement, position at, role_set role) {
  const auto before = std::exchange(placement[at], role);
  const bool waits = std::ranges::any_of(index.rules_of(at.resource), [&](std::size_t rule) {
    const auto* r = p.rules.relation_at(rule);
    return r != nullptr && r->is_order() && r->subject.resource == at.resource &&
           is_broken(p.rules, {rule, at.node}, placement);
  });
  placement[at] = before;
  return waits;
}

// Until its promotion, the instance would be a replica beside a resource that must avoid replicas.
bool clashes_while_waiting(const problem& p, const rule_index& index, grid placement, grid& startable, position at) {
  if (!would_wait(p, index, startable, at, promoted)) return false;
  placement[at] = unpromoted;
  std::vector<check> open;
  index.add_checks(at, open);
  return std::ranges::any_of(open, [&](check c) {
    const auto* r = p.rules.relation_at(c.rule);
    return r != nullptr && r->apart && is_broken(p.rules, c, placement);
  });
}

// A colocation would have only a failed instance here, although its target serves on another node.
bool lacks_target(const problem& p, const rule_index& index, grid& startable, const quotas& served, position at) {
  const auto before = std::exchange(startable[at], unpromoted);
  const auto serves = [&](const term& t) { return served[t.resource].of(t.roles == promoted ? promoted : active) > 0; };
  const bool lacks = std::ranges::any_of(index.rules_of(at.resource), [&](std::size_t rule) {
    const auto* r = p.rules.relation_at(rule);
    return r != nullptr && r->from.is == source::kind::colocation && !r->apart && r->subject.resource == at.resource &&
           r->subject.roles == active && std::ranges::any_of(r->others, serves) &&
           is_broken(p.rules, {rule, at.node}, startable);
  });
  startable[at] = before;
  return lacks;
}

} // namespace waiting_detail

grid without_stuck_instances(const problem& p, const rule_index& index, const grid& placement, const grid& serving) {
  if (placement == serving) return placement;
  auto startable = pruned(p.rules, index, placement, p.grid_of(&option::usable), enforced::only_orders);
  const auto served = counts_in(serving);
  auto domain = p.grid_of(&option::allowed);
  domain.for_each_position([&](position at) {
    if (placement[at] == promoted && serving[at] != promoted &&
        waiting_detail::clashes_while_waiting(p, index, placement, startable, at))
      domain[at] = serving[at];
    else if (serving[at] != absent)
      domain[at] = placement[at] | serving[at];
    else if (placement[at] != absent && served[at.resource].instances > 0 &&
             waiting_detail::would_wait(p, index, startable, at, unpromoted))
      domain[at] = absent;
    else if (placement[at] != absent && served[at.resource].instances == 0 &&
             waiting_detail::lacks_target(p, index, startable, served, at))
      domain[at] = absent;
  });
  return pruned(p.rules, index, placement, domain);
}

grid with_waiting_resources(const problem& p, const rule_index& index, const grid& placement) {
  const auto counts = counts_in(placement);
  auto running = placement, assigned = placement, domain = placement;
  placement.for_each_position([&](position at) {
    const auto& o = p.options[at];
    const bool starts = placement[at] == absent;
    if (o.proposed <= placement[at] || counts[at.resource].of(starts ? active : promoted) > 0) return;
    if (!waiting_detail::would_wait(p, index, running, at, starts ? unpromoted : promoted)) return;
    assigned[at] = o.proposed;
    domain[at] |= static_cast<role_set>(o.allowed & roles_from(placement[at]));
  });
  return pruned(p.rules, index, assigned, domain, enforced::all_but_orders);
}

} // namespace troupe::scheduler::repair
