#include "actors/scheduler/repair/evictions.hpp"

#include "actors/scheduler/repair/costs.hpp"
#include "actors/scheduler/repair/protection.hpp"
#include "actors/scheduler/repair/pruning.hpp"

#include <set>

namespace troupe::scheduler::repair {

namespace eviction_detail {

class reviewer {
public:
  reviewer(const problem& p, const rule_index& index)
    : problem_(p)
    , index_(index)
    , protection_(p, index)
    , healthy_(protection_.healthy())
    , proposal_(p.grid_of(&option::proposed)) {}

  [[nodiscard]] const grid& result() const { return proposal_; }

  bool run(evictions which) {
    bool evicts = false;
    std::vector<bool> is_done(proposal_.resources());
    for (std::size_t r = 0; r < is_done.size(); ++r) {
      if (is_done[r] || !is_disturbed(r)) continue;
      const auto together = protection_.companions_of({r});
      std::vector<std::size_t> set;
      for (std::size_t each = 0; each < together.size(); ++each)
        if (together[each]) set.push_back(each);
      for (const auto each : set) is_done[each] = true;
      const bool moves = moves_by_itself(set);
      const auto undone = moves ? with_dropped_instances(set) : with_healthy_instances(set);
      const auto intruders = intruders_of(undone, together);
      if (intruders.empty() && (moves || !has_powerless_member(set))) continue;
      const auto is_forbidden = [&](position at) { return !may_evict(at, together); };
      const bool ends_outage = std::ranges::any_of(intruders, [&](position at) {
        return problem_.options[at].held == absent && count_of(healthy_, at.resource, goal_at(at).roles) == 0;
      });
      if (intruders.empty() || (ends_outage && which == evictions::also_for_outages) ||
          std::ranges::any_of(intruders, is_forbidden))
        adopt(undone);
      else
        evicts = evicts || ends_outage;
    }
    return evicts;
  }

private:
  [[nodiscard]] bool is_disturbed(std::size_t r) const {
    return !std::ranges::equal(proposal_.row(r), healthy_.row(r), std::greater_equal{});
  }
  [[nodiscard]] bool is_new(position at) const { return proposal_[at] > healthy_[at]; }
  [[nodiscard]] term goal_at(position at) const { return {at.resource, proposal_[at] == promoted ? promoted : active}; }

  // Nothing is disturbed for this new instance, not even the resources that must run with it.
  [[nodiscard]] bool is_powerless(position at) const {
    const auto& o = problem_.options[at];
    return (o.has_expired_ban && (o.failed & proposal_[at]) != 0) || protection_.is_blocked(goal_at(at));
  }

  [[nodiscard]] bool has_powerless_member(const std::vector<std::size_t>& set) const {
    for (const auto r : set)
      for (std::size_t n = 0; n < proposal_.nodes(); ++n)
        if (is_new({r, n}) && is_powerless({r, n})) return true;
    return false;
  }

  // An operator has moved it there, or it replaces an instance that cannot stay.
  [[nodiscard]] bool has_to_move(position at) const {
    if (!is_new(at) || is_powerless(at) || problem_.options[at].present >= proposal_[at]) return false;
    const auto roles = goal_at(at).roles;
    const auto had_role = [&](const option& o) { return (o.present & roles) != 0; };
    return problem_.options[at].held != absent || (count_of(healthy_, at.resource, roles) == 0 &&
                                                   std::ranges::any_of(problem_.options.row(at.resource), had_role));
  }

  // A member has to move, or the scores of the healthy members prefer their new nodes.
  [[nodiscard]] bool moves_by_itself(const std::vector<std::size_t>& set) const {
    merit before, after;
    for (const auto r : set) {
      for (std::size_t n = 0; n < proposal_.nodes(); ++n)
        if (has_to_move({r, n})) return true;
      if (count_of(proposal_, r, active) != count_of(healthy_, r, active) ||
          count_of(proposal_, r, promoted) != count_of(healthy_, r, promoted))
        continue;
      before += merit_of(problem_, healthy_, r);
      after += merit_of(problem_, proposal_, r);
    }
    return after > before;
  }

  [[nodiscard]] grid with_healthy_instances(const std::vector<std::size_t>& set) const {
    auto out = proposal_;
    for (const auto r : set) std::ranges::copy(healthy_.row(r), out.row(r).begin());
    return out;
  }

  // The move of a primary is no reason to stop a replica.
  [[nodiscard]] grid with_dropped_instances(const std::vector<std::size_t>& set) const {
    auto out = proposal_;
    for (const auto r : set) {
      if (problem_.resources[r].max == 1 || count_of(proposal_, r, active) >= count_of(healthy_, r, active)) continue;
      for (std::size_t n = 0; n < out.nodes(); ++n)
        out[{r, n}] = std::max(out[{r, n}], std::min(healthy_[{r, n}], unpromoted));
    }
    return out;
  }

  // The new instances of other resources that are in the way of those that `undone` adds to the proposal.
  [[nodiscard]] std::set<position> intruders_of(const grid& undone, const std::vector<bool>& together) const {
    std::vector<check> open;
    for (std::size_t r = 0; r < together.size(); ++r)
      for (std::size_t n = 0; together[r] && n < undone.nodes(); ++n)
        if (undone[{r, n}] > proposal_[{r, n}]) index_.add_checks({r, n}, open);
    std::set<position> found;
    for (const auto c : std::set(open.begin(), open.end())) {
      const auto* r = problem_.rules.relation_at(c.rule);
      if ((r != nullptr && !r->apart) || !is_broken(problem_.rules, c, undone)) continue;
      for (const auto& remedy : remedies(problem_.rules, c, undone))
        if (!together[remedy.at.resource] && is_new(remedy.at)) found.insert(remedy.at);
    }
    return found;
  }

  [[nodiscard]] bool may_evict(position intruder, const std::vector<bool>& evicted) const {
    if (problem_.options[intruder].held != absent) return true; // an operator has moved it there
    return !is_powerless(intruder) &&
           std::ranges::none_of(protection_.against(goal_at(intruder), healthy_), [&](const guard& g) {
             return evicted[g.keeps.at.resource] && (proposal_[g.keeps.at] & g.keeps.roles) == 0;
           });
  }

  void adopt(const grid& undone) {
    auto domain = problem_.grid_of(&option::allowed);
    domain.for_each_position([&](position at) { domain[at] &= roles_from(std::min(undone[at], healthy_[at])); });
    proposal_ = pruned(problem_.rules, index_, undone, domain, enforced::all_but_orders);
  }

  const problem& problem_;
  const rule_index& index_;
  protection protection_;
  const grid& healthy_;
  grid proposal_;
};

} // namespace eviction_detail

bool take_back(evictions which, problem& p, const rule_index& index) {
  eviction_detail::reviewer review(p, index);
  const bool evicts = review.run(which);
  p.options.for_each_position([&](position at) { p.options[at].proposed = review.result()[at]; });
  return evicts;
}

} // namespace troupe::scheduler::repair
