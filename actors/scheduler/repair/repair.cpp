#include "actors/scheduler/repair/repair.hpp"

#include "actors/scheduler/repair/costs.hpp"
#include "actors/scheduler/repair/evictions.hpp"
#include "actors/scheduler/repair/goals.hpp"
#include "actors/scheduler/repair/pruning.hpp"
#include "actors/scheduler/repair/staying.hpp"
#include "actors/scheduler/repair/waiting.hpp"
#include "messages/types/assert.hpp"

namespace troupe::scheduler::repair {

namespace repair_detail {

class repairer {
public:
  repairer(const problem& p, const rule_index& index)
    : problem_(p)
    , index_(index)
    , protection_(p, index)
    , search_(p)
    , proposal_(p.grid_of(&option::proposed))
    , present_(p.grid_of(&option::present))
    , allowed_(p.grid_of(&option::allowed))
    , usable_(p.grid_of(&option::usable))
    , legal_(pruned(p.rules, index_, proposal_, allowed_)) {}

  outcome run() {
    auto out = attempt(usable_);
    if (const auto wider = with_old_failures(out); wider != usable_)
      if (auto second = attempt(wider); any_exceeds(counts_in(second.serving), counts_in(out.serving)))
        out = std::move(second);
    out.placement = without_stuck_instances(problem_, index_, out.placement, out.serving);
    out.placement = with_waiting_resources(problem_, index_, out.placement);
    return out;
  }

private:
  outcome attempt(grid domain) {
    auto rules = problem_.rules;
    const auto base = pruned(rules, index_, proposal_, domain);
    for (const auto c : violations(rules, base)) waive(rules, c, base); // by unmanaged instances
    narrow(rules, index_, domain);
    const auto present = pruned(rules, index_, present_, domain);
    domain.for_each_position(
        [&](position at) { domain[at] &= roles_from(std::min(base[at], problem_.options[at].held)); });

    goal_seeker seeker(problem_, rules, index_, protection_, search_, base, domain);
    seeker.serve(base, present);
    seeker.minimize_moves();
    seeker.fill_clones();
    outcome out{with_retries(rules, seeker.result()), seeker.result()};
    TROUPE_ASSERT(violations(rules, out.placement).empty(), "a repaired placement obeys the rules");

    const auto serving = counts_in(out.serving), placed = counts_in(out.placement);
    const auto served_before = counts_in(base), placed_before = counts_in(legal_);
    for (std::size_t r = 0; r < serving.size(); ++r)
      if (serving[r].exceeds(served_before[r]) || placed[r].exceeds(placed_before[r])) out.gained.push_back(r);
    if (out.gained.empty()) out = {legal_, base};
    const auto with_moves = out.placement;
    const bool is_tight = !out.gained.empty() || out.serving != out.placement || any_down(out.serving);
    undo_needless_moves(problem_, rules, index_, search_, domain, present,
                        is_tight ? undone::unless_scores_gain : undone::only_ties, out);
    // A retry may fit only beside the resources that have stayed.
    if (out.placement != with_moves && out.placement == out.serving) out.placement = with_retries(rules, out.serving);
    out.undecided.assign(seeker.undecided().begin(), seeker.undecided().end());
    out.declined.assign(seeker.declined().begin(), seeker.declined().end());
    return out;
  }

  grid with_retries(const rule_set& rules, const grid& serving) {
    if (usable_ == allowed_) return serving;
    auto domain = allowed_;
    domain.for_each_position([&](position at) { domain[at] &= roles_from(serving[at]); });
    narrow(rules, index_, domain);
    goal_seeker seeker(problem_, rules, index_, protection_, search_, serving, std::move(domain));
    seeker.serve(legal_, legal_);
    seeker.fill_clones();
    return seeker.result();
  }

  // It has no instance, or no primary, although one is allowed.
  [[nodiscard]] bool is_down(const grid& placement, std::size_t r) const {
    const auto top = count_of(allowed_, r, promoted) > 0 ? promoted : active;
    return count_of(placement, r, top) == 0 && count_of(allowed_, r, top) > 0;
  }

  [[nodiscard]] bool any_down(const grid& placement) const {
    for (std::size_t r = 0; r < placement.resources(); ++r)
      if (is_down(placement, r)) return true;
    return false;
  }

  [[nodiscard]] grid with_old_failures(const outcome& so_far) const {
    auto domain = usable_;
    if (usable_ == allowed_ || !any_down(so_far.serving)) return domain;
    domain.for_each_position([&](position at) {
      const auto again = problem_.options[at].again;
      if (again == retry::always || (again == retry::if_down && count_of(so_far.serving, at.resource, active) == 0) ||
          (again == retry::if_unplaced && is_down(so_far.placement, at.resource)))
        domain[at] = allowed_[at];
    });
    return domain;
  }

  const problem& problem_;
  const rule_index& index_;
  protection protection_;
  searcher search_;
  grid proposal_, present_, allowed_, usable_;
  grid legal_; // the proposal without the instances that break a rule
};

} // namespace repair_detail

outcome repaired(problem p) {
  const rule_index index(p.rules, p.options.resources(), p.options.nodes());
  count_restarts(p, index);
  const bool evicts = take_back(evictions::forbidden, p, index);
  auto out = repair_detail::repairer(p, index).run();
  if (!evicts) return out;
  take_back(evictions::also_for_outages, p, index);
  auto searched = repair_detail::repairer(p, index).run();
  const bool is_as_good = !any_exceeds(counts_in(out.serving), counts_in(searched.serving)) &&
                          !any_exceeds(counts_in(out.placement), counts_in(searched.placement));
  return is_as_good ? searched : out;
}

} // namespace troupe::scheduler::repair
