#include "actors/scheduler/repair/protection.hpp"

#include "actors/scheduler/repair/pruning.hpp"
#include "messages/types/score.hpp"

#include <utility>

namespace troupe::scheduler::repair {

namespace protection_detail {

using reason = guard::reason;

grid without_blocked_roles(const problem& p, grid domain) {
  domain.for_each_position([&](position at) {
    if (const auto rest = without(domain[at], p.resources[at.resource].blocked); rest != 0) domain[at] = rest;
  });
  return domain;
}

// Collects the guards for one goal.
class guard_list {
public:
  guard_list(const problem& p, const rule_index& index, grid kept)
    : problem_(p)
    , index_(index)
    , kept_(std::move(kept)) {}

  std::vector<guard> result;

  void pin(std::size_t resource, role_set up_to, reason why) {
    for (std::size_t n = 0; n < kept_.nodes(); ++n)
      if (const auto role = std::min(kept_[{resource, n}], up_to); role != absent)
        result.push_back({{{resource, n}, roles_from(role)}, why});
  }

  // Pins what these resources are ordered after, because its stop would restart them.
  void pin_predecessors(std::vector<std::size_t> open, const std::vector<bool>& except) {
    std::vector<role_set> pinned(kept_.resources(), absent);
    for (const auto r : open) pinned[r] = promoted;
    while (!open.empty()) {
      const auto subject = open.back();
      open.pop_back();
      for (const auto rule : index_.rules_of(subject)) {
        const auto* r = problem_.rules.relation_at(rule);
        if (r == nullptr || r->subject.resource != subject || !would_restart(*r)) continue;
        for (const auto& first : r->others) {
          const auto role = first.roles == promoted ? promoted : unpromoted;
          if (except[first.resource] || pinned[first.resource] >= role) continue;
          pin(first.resource, pinned[first.resource] = role, reason::order);
          open.push_back(first.resource);
        }
      }
    }
  }

  void keep_infinite_scores(std::size_t r) {
    if (problem_.resources[r].stickiness >= score::limit) return pin(r, promoted, reason::infinity);
    const auto row = problem_.options.row(r);
    confine({r, active}, reason::infinity, [&](std::size_t n) { return row[n].score >= score::limit; });
    confine({r, promoted}, reason::infinity, [&](std::size_t n) { return row[n].promotion_rank >= score::limit; });
  }

  // Rejected: to let both sides move together. A primary would then be demoted only because an address prefers it.
  void keep_together(std::size_t rule) {
    const auto& r = problem_.preferences.relations[rule];
    const auto& target = r.others.front();
    std::vector<bool> suits(kept_.nodes());
    bool holds = false;
    for (std::size_t n = 0; n < suits.size(); ++n) {
      auto& cell = kept_[{r.subject.resource, n}];
      const auto before = std::exchange(cell, r.subject.roles);
      suits[n] = !is_broken(problem_.preferences, {rule, n}, kept_);
      cell = before;
      holds = holds || (suits[n] && (cell & r.subject.roles) != 0);
    }
    if (!holds) return;
    confine(r.subject, reason::colocation, [&](std::size_t n) { return suits[n]; });
    pin(target.resource, target.roles == active ? unpromoted : promoted, reason::colocation);
  }

private:
  [[nodiscard]] bool would_restart(const relation& r) const {
    for (std::size_t n = 0; r.is_order() && n < kept_.nodes(); ++n)
      if ((kept_[{r.subject.resource, n}] & r.subject.roles) != 0 && !std::ranges::binary_search(r.exempt, n))
        return true;
    return false;
  }

  // An instance on a suitable node moves only to another one. The instances of a clone do not move at all.
  template <class Suits>
  void confine(const term& t, reason why, Suits suits) {
    const auto role = t.roles == promoted ? promoted : unpromoted;
    std::vector<literal> pins, bans;
    bool has_choice = false;
    for (std::size_t n = 0; n < kept_.nodes(); ++n) {
      const position at{t.resource, n};
      if (!suits(n))
        bans.push_back({at, roles_below(role)});
      else if (kept_[at] >= role)
        pins.push_back({at, roles_from(role)});
      else
        has_choice = has_choice || (problem_.options[at].usable() & role) != 0;
    }
    if (pins.empty()) return;
    const bool may_move = has_choice && problem_.resources[t.resource].most(roles_from(role)) == 1;
    for (const auto& each : may_move ? bans : pins) result.push_back({each, why});
  }

  const problem& problem_;
  const rule_index& index_;
  grid kept_;
};

} // namespace protection_detail

protection::protection(const problem& p, const rule_index& index)
  : problem_(p)
  , index_(index)
  , unblocked_(protection_detail::without_blocked_roles(p, p.grid_of(&option::allowed)))
  , healthy_(pruned(p.rules, index, p.grid_of(&option::present),
                    protection_detail::without_blocked_roles(p, p.grid_of(&option::usable)))) {
  narrow(p.rules, index, unblocked_);
}

bool protection::is_blocked(const term& goal) const {
  return count_of(unblocked_, goal.resource, goal.roles) == 0;
}

// A clone that runs on every possible node does not move, so it does not connect the resources that run with it.
bool protection::can_change_nodes(const term& t) const {
  if (t.roles == unpromoted || problem_.resources[t.resource].most(t.roles) == 1) return true;
  for (std::size_t n = 0; n < healthy_.nodes(); ++n) {
    const position at{t.resource, n};
    const auto& o = problem_.options[at];
    if ((unblocked_[at] & o.usable() & t.roles) != 0 && ((healthy_[at] | o.proposed) & t.roles) == 0) return true;
  }
  return false;
}

std::vector<bool> protection::companions_of(std::vector<std::size_t> resources) const {
  std::vector<bool> found(healthy_.resources());
  for (const auto r : resources) found[r] = true;
  const auto add = [&](std::size_t r) {
    if (!found[r]) resources.push_back(r);
    found[r] = true;
  };
  while (!resources.empty()) {
    const auto next = resources.back();
    resources.pop_back();
    for (const auto rule : index_.rules_of(next)) {
      const auto* r = problem_.rules.relation_at(rule);
      if (r == nullptr || r->apart || r->within == reach::cluster) continue;
      for (const auto& other : r->others) {
        if (r->subject.resource == next && r->influence && can_change_nodes(other)) add(other.resource);
        if (other.resource == next && can_change_nodes(other)) add(r->subject.resource);
      }
    }
  }
  return found;
}

// `with` wins over the resource that must avoid it, whatever holds that resource on its node.
std::vector<bool> protection::giving_way_to(const std::vector<bool>& winners) const {
  std::vector<std::size_t> avoiding;
  for (const auto& r : problem_.rules.relations)
    if (r.apart && std::ranges::any_of(r.others, [&](const term& t) { return winners[t.resource]; }))
      avoiding.push_back(r.subject.resource);
  return companions_of(std::move(avoiding));
}

std::vector<guard> protection::against(const term& goal, const grid& placement) const {
  using protection_detail::reason;
  auto kept = healthy_;
  kept.for_each_position([&](position at) { kept[at] = std::min(kept[at], placement[at]); });
  protection_detail::guard_list guards(problem_, index_, std::move(kept));

  const auto& own = problem_.resources[goal.resource];
  const bool blocked = is_blocked(goal);
  const auto together = blocked ? std::vector<bool>(healthy_.resources()) : companions_of({goal.resource});
  const auto giving_way = giving_way_to(together);
  std::vector<std::size_t> pinned;
  std::vector<bool> is_protected(healthy_.resources());
  for (std::size_t r = 0; r < is_protected.size(); ++r) {
    if (problem_.resources[r].is_held_back) guards.pin(r, promoted, reason::unmanaged);
    if (together[r]) continue;
    const auto priority = problem_.resources[r].priority;
    if (blocked || own.optional || priority > own.priority) {
      guards.pin(r, promoted, blocked ? reason::blocked : own.optional ? reason::optional : reason::priority);
      pinned.push_back(r);
    } else if (priority == own.priority && !giving_way[r]) {
      guards.keep_infinite_scores(r);
      if (problem_.resources[r].stickiness >= score::limit) pinned.push_back(r);
    } else {
      continue;
    }
    is_protected[r] = true;
  }
  guards.pin_predecessors(std::move(pinned), together);
  for (std::size_t rule = 0; rule < problem_.preferences.relations.size(); ++rule)
    if (const auto& r = problem_.preferences.relations[rule];
        is_protected[r.subject.resource] && is_protected[r.others.front().resource])
      guards.keep_together(rule);
  return std::move(guards.result);
}

} // namespace troupe::scheduler::repair
