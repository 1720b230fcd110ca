#include "actors/scheduler/repair/goals.hpp"

#include "actors/scheduler/repair/pruning.hpp"

#include <numeric>

namespace troupe::scheduler::repair {

namespace goal_detail {

grid restricted(grid domain, const std::vector<literal>& to) {
  for (const auto& [at, roles] : to) domain[at] &= roles;
  return domain;
}

grid guarded(grid domain, const std::vector<guard>& guards) {
  for (const auto& each : guards)
    if (const auto rest = static_cast<role_set>(domain[each.keeps.at] & each.keeps.roles); rest != 0)
      domain[each.keeps.at] = rest;
  return domain;
}

bool is_within(const grid& placement, const grid& domain) {
  bool within = true;
  placement.for_each_position([&](position at) { within = within && (placement[at] & domain[at]) != 0; });
  return within;
}

// It could keep the role on another node, but has a reason of its own to take it on this one.
bool prefers_to_move(std::span<const option> row, std::size_t to, role_set role) {
  const auto appeal = [&](const option& o) { return std::pair{-o.drawbacks, o.merit_as(role)}; };
  return std::ranges::any_of(row, [&](const option& o) {
    return (o.usable() & o.present & roles_from(role)) != 0 && o.proposed < role && appeal(o) < appeal(row[to]);
  });
}

} // namespace goal_detail

std::vector<literal> beyond_influence(const problem& p, const rule_index& index, const grid& placement,
                                      const std::vector<std::size_t>& resources) {
  std::set<std::size_t> needed(resources.begin(), resources.end()), shielded;
  for (auto open = resources; !open.empty();) {
    const auto subject = open.back();
    open.pop_back();
    for (const auto rule : index.rules_of(subject)) {
      const auto* r = p.rules.relation_at(rule);
      if (r == nullptr || r->subject.resource != subject) continue;
      for (const auto& other : r->others) {
        if (!r->influence) shielded.insert(other.resource);
        if (!r->apart && needed.insert(other.resource).second) open.push_back(other.resource);
      }
    }
  }
  std::vector<literal> out;
  for (const auto r : shielded)
    for (std::size_t n = 0; n < placement.nodes(); ++n) {
      const auto row = p.options.row(r);
      auto role = std::min(placement[{r, n}], row[n].proposed);
      if (role > row[n].present && !goal_detail::prefers_to_move(row, n, role)) role = row[n].present;
      if (role != absent) out.push_back({{r, n}, roles_from(role)});
    }
  return out;
}

goal_seeker::goal_seeker(const problem& p, const rule_set& rules, const rule_index& index, const protection& guards,
                         searcher& search, grid start, grid domain)
  : problem_(p)
  , rules_(rules)
  , index_(index)
  , protection_(guards)
  , search_(search)
  , start_(std::move(start))
  , domain_(std::move(domain))
  , best_(start_)
  , counts_(counts_in(start_))
  , kept_(counts_.size()) {}

// At equal rank, nothing that the engine proposes is traded for another resource. The exception is a new instance of a
// clone, unless the clone has a `max` to reach and the other resource has to keep apart from it.
std::vector<goal_seeker::goal> goal_seeker::goals_in_order(const quotas& proposed, const quotas& present) const {
  constexpr std::size_t stages = 6;
  std::vector<goal> all;
  for (std::size_t stage = 0; stage < stages; ++stage)
    for (std::size_t r = 0; r < proposed.size(); ++r)
      for (const auto roles : {active, promoted}) {
        const auto& d = problem_.resources[r];
        const auto by_engine = proposed[r].of(roles), now = present[r].of(roles);
        const std::size_t one = 1;
        const std::size_t counts[stages] = {std::min(by_engine, one),
                                            d.avoided && d.max < domain_.nodes() ? by_engine : std::min(by_engine, now),
                                            std::min(now, one),
                                            std::min(d.most(roles), one),
                                            by_engine,
                                            now};
        const auto is_less = [&](std::size_t earlier) { return earlier < counts[stage]; };
        if (counts[stage] > 0 && std::all_of(counts, counts + stage, is_less)) all.push_back({r, roles, counts[stage]});
      }
  std::ranges::stable_sort(all, std::greater{}, [&](const goal& g) { return problem_.resources[g.resource].rank(); });
  defer_blocked(all);
  return all;
}

// A blocked resource keeps no room from one that has just lost its node. It does keep it from one that was down before,
// which would otherwise start during each fencing, and stop after it.
void goal_seeker::defer_blocked(std::vector<goal>& goals) const {
  const auto is_free = [&](const goal& g) { return !protection_.is_blocked({g.resource, g.roles}); };
  const auto is_displaced = [&](const goal& g) {
    const auto had_role = [&](const option& o) { return (o.present & g.roles) != 0; };
    return g.count == 1 && counts_[g.resource].of(g.roles) == 0 && is_free(g) &&
           std::ranges::any_of(problem_.options.row(g.resource), had_role);
  };
  std::stable_partition(goals.begin(), std::find_if(goals.rbegin(), goals.rend(), is_displaced).base(), is_free);
}

bool goal_seeker::is_possible(const goal& g) const {
  return g.count <= problem_.resources[g.resource].most(g.roles) && g.count <= count_of(domain_, g.resource, g.roles);
}

bool goal_seeker::adopt(search_result found) {
  if (!found.placement) return false;
  best_ = std::move(*found.placement);
  counts_ = counts_in(best_);
  return true;
}

bool goal_seeker::reach(const goal& g, const grid& present) {
  using namespace goal_detail;
  if (counts_[g.resource].of(g.roles) >= g.count) return true;
  if (!is_possible(g)) return false;
  const auto domain = guarded(restricted(domain_, beyond_influence(problem_, index_, best_, {g.resource})),
                              protection_.against({g.resource, g.roles}, best_));
  auto everything = counts_, essential = kept_;
  everything[g.resource].of(g.roles) = essential[g.resource].of(g.roles) = g.count;

  auto found = search_.run(rules_, index_, best_, domain, everything);
  if (!found.placement && count_of(present, g.resource, g.roles) >= g.count && is_within(present, domain) &&
      !any_exceeds(essential, counts_in(present)) && violations(rules_, present).empty())
    found.placement = present;
  if (!found.placement && essential != everything) found = search_.run(rules_, index_, best_, domain, essential);

  if (!found.placement && g.count == 1) {
    if (found.limit_reached) undecided_.insert(g.resource);
    if (domain != domain_) declined_.insert(g.resource);
    // Its dependents then need no search, unless they may disturb more than it may.
    if (domain == domain_ || !problem_.resources[g.resource].optional)
      rule_out(rules_, index_, domain_, g.resource, g.roles);
  }
  return adopt(std::move(found));
}

void goal_seeker::serve(const grid& proposed, const grid& present) {
  for (const auto& g : goals_in_order(counts_in(proposed), counts_in(present)))
    if (reach(g, present)) kept_[g.resource].of(g.roles) = g.count;
}

void goal_seeker::minimize_moves() {
  if (best_ == start_) return;
  const auto before = counts_in(start_);
  std::vector<std::size_t> gained;
  for (std::size_t r = 0; r < before.size(); ++r)
    if (counts_[r].exceeds(before[r])) gained.push_back(r);
  auto domain = goal_detail::restricted(domain_, beyond_influence(problem_, index_, best_, gained));
  for (const auto r : gained) {
    const term gain{r, counts_[r].primaries > before[r].primaries ? promoted : active};
    auto guards = protection_.against(gain, best_);
    std::erase_if(guards, [&](const guard& g) { return (best_[g.keeps.at] & g.keeps.roles) == 0; });
    domain = goal_detail::guarded(std::move(domain), guards);
  }
  adopt(search_.run(rules_, index_, start_, domain, counts_, &best_));
}

void goal_seeker::fill_clones() {
  std::vector<std::size_t> clones(counts_.size());
  std::iota(clones.begin(), clones.end(), std::size_t{0});
  std::erase_if(clones, [&](std::size_t r) { return problem_.resources[r].max < 2; });
  std::ranges::stable_sort(clones, std::greater{}, [&](std::size_t r) { return problem_.resources[r].rank(); });

  domain_.for_each_position(
      [&](position at) { domain_[at] &= roles_from(std::min(best_[at], problem_.options[at].present)); });
  best_.for_each_position([&](position at) { // and no worse replica is promoted for it
    if (best_[at] != promoted || counts_[at.resource].primaries < problem_.resources[at.resource].max_promoted) return;
    for (std::size_t n = 0; n < best_.nodes(); ++n)
      if (const position other{at.resource, n};
          best_[other] != promoted && problem_.options[other].promotion_score < problem_.options[at].promotion_score)
        domain_[other] = without(domain_[other], promoted);
  });
  for (const auto r : clones)
    for (const auto roles : {active, promoted})
      while (counts_[r].of(roles) > 0 && is_possible({r, roles, counts_[r].of(roles) + 1})) {
        auto wanted = counts_;
        ++wanted[r].of(roles);
        if (!adopt(search_.run(rules_, index_, best_, domain_, wanted))) break;
      }
}

} // namespace troupe::scheduler::repair
