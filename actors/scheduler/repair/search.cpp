#include "actors/scheduler/repair/search.hpp"

#include "actors/scheduler/repair/costs.hpp"
#include "messages/types/assert.hpp"

#include <numeric>
#include <set>
#include <tuple>

namespace troupe::scheduler::repair {

namespace search_detail {

constexpr std::size_t steps_per_check = 8; // for the bookkeeping
constexpr std::size_t cells_per_step = 16; // when a whole grid is copied

// Trying all ways to pack an overloaded cluster would take exponential time, so first add up: the weights, and the
// instances of at least a certain weight that fit on each node.
bool cannot_fit(const limit& l, const grid& domain, const quotas& wanted) {
  constexpr std::size_t max_weights = 8;
  if (l.on_node.empty()) return false;
  const auto needed = [&](const term& t) { return static_cast<std::int64_t>(wanted[t.resource].instances); };
  std::vector<std::int64_t> rooms;
  for (std::size_t n = 0; n < l.on_node.size(); ++n)
    if (std::ranges::any_of(l.terms, [&](const term& t) { return needed(t) > 0 && domain[{t.resource, n}] != absent; }))
      rooms.push_back(l.on_node[n]);
  auto spare = std::accumulate(rooms.begin(), rooms.end(), std::int64_t{0});
  std::set<std::int32_t> weights;
  for (const auto& t : l.terms) {
    spare -= t.weight * needed(t);
    if (needed(t) > 0 && weights.size() < max_weights) weights.insert(t.weight);
  }
  return spare < 0 || std::ranges::any_of(
                          weights,
                          [&](std::int32_t weight) {
                            std::int64_t slots = 0;
                            for (const auto room : rooms) slots += room / weight;
                            for (const auto& t : l.terms) slots -= t.weight >= weight ? needed(t) : 0;
                            return slots < 0;
                          });
}

class tree {
public:
  tree(const problem& p, const rule_set& rules, const rule_index& index, const grid& start, const grid& domain,
       const quotas& wanted, std::size_t steps)
    : rules_(rules)
    , index_(index)
    , start_(start)
    , wanted_(wanted)
    , costs_(p, start)
    , placement_(start)
    , domain_(domain)
    , max_steps_(steps) {}

  search_result run(const grid* to_beat) {
    if (to_beat != nullptr) bound_ = costs_.of(*to_beat);
    std::vector<check> open;
    placement_.for_each_position([&](position at) {
      if ((domain_[at] & start_[at]) != 0) return;
      const bool has_a_role = assume({at, any_role}, open);
      TROUPE_ASSERT(has_a_role, "no domain is empty");
    });
    for (std::size_t r = 0; r < wanted_.size(); ++r)
      for (const auto roles : {active, promoted})
        if (const auto least = wanted_[r].of(roles); least > 0 && count_of(placement_, r, roles) < least)
          open.push_back(quota_check(r, roles));
    explore(std::move(open), 0);
    return std::move(out_);
  }
  [[nodiscard]] std::size_t steps() const { return steps_ + placement_.size() / cells_per_step; }

private:
  struct change {
    position at;
    role_set role, domain;
    cost total;
  };

  // Quotas are checks too. Their numbers follow those of the rules.
  [[nodiscard]] check quota_check(std::size_t resource, role_set roles) const {
    return {rules_.size() + 2 * resource + (roles == promoted ? 1 : 0), 0};
  }
  [[nodiscard]] term quota_term(check c) const {
    const auto number = c.rule - rules_.size();
    return {number / 2, number % 2 == 1 ? promoted : active};
  }

  [[nodiscard]] std::size_t steps_of(check c) const {
    if (c.rule >= rules_.size()) return placement_.nodes();
    if (const auto* r = rules_.relation_at(c.rule)) return r->others.size();
    const auto& l = rules_.limit_at(c.rule);
    return l.terms.size() * (l.on_node.empty() ? placement_.nodes() : 1);
  }

  bool fails(check c) {
    steps_ += steps_per_check + steps_of(c);
    if (c.rule < rules_.size()) return is_broken(rules_, c, placement_);
    const auto t = quota_term(c);
    return count_of(placement_, t.resource, t.roles) < wanted_[t.resource].of(t.roles);
  }

  std::vector<literal> possible_remedies(check c) {
    std::vector<literal> all;
    if (c.rule < rules_.size()) {
      all = remedies(rules_, c, placement_);
    } else {
      const auto t = quota_term(c);
      if (count_of(domain_, t.resource, t.roles) < wanted_[t.resource].of(t.roles)) return all;
      for (std::size_t n = 0; n < placement_.nodes(); ++n)
        if ((placement_[{t.resource, n}] & t.roles) == 0) all.push_back({{t.resource, n}, t.roles});
    }
    steps_ += steps_per_check + steps_of(c) + all.size();
    std::erase_if(all, [&](const literal& l) { return (domain_[l.at] & l.roles) == 0; });
    return all;
  }

  // Each cell has the cheapest role of its domain.
  role_set cheapest(position at) {
    if ((domain_[at] & start_[at]) != 0) return start_[at];
    role_set best = 0;
    for (const auto role : {absent, unpromoted, promoted})
      if ((domain_[at] & role) != 0 && (best == 0 || costs_.of(at, role) < costs_.of(at, best))) best = role;
    return best;
  }

  // Adds the checks that fail because of it to `open`. False: the domain does not allow it.
  bool assume(const literal& l, std::vector<check>& open) {
    const auto rest = static_cast<role_set>(domain_[l.at] & l.roles);
    if (rest == 0) return false;
    const auto before = placement_[l.at];
    trail_.push_back({l.at, before, domain_[l.at], total_});
    domain_[l.at] = rest;
    if ((rest & before) != 0) return true;
    const auto role = placement_[l.at] = cheapest(l.at);
    total_ += difference(costs_.of(l.at, role), costs_.of(l.at, before));
    const auto known = static_cast<std::ptrdiff_t>(open.size());
    index_.add_checks(l.at, open);
    for (const auto roles : {active, promoted})
      if (role < before && wanted_[l.at.resource].of(roles) > 0) open.push_back(quota_check(l.at.resource, roles));
    open.erase(std::remove_if(open.begin() + known, open.end(), [&](check c) { return !fails(c); }), open.end());
    return true;
  }

  static cost difference(const cost& a, const cost& b) {
    return {a.drawbacks - b.drawbacks, a.requests - b.requests, a.promotion - b.promotion,
            a.moves - b.moves,         a.score - b.score,       a.changes - b.changes};
  }

  void undo_to(std::size_t length) {
    for (; trail_.size() > length; trail_.pop_back()) {
      const auto& last = trail_.back();
      placement_[last.at] = last.role;
      domain_[last.at] = last.domain;
      total_ = last.total;
    }
  }

  // Drops the checks that pass by now. Unset: all do.
  std::optional<std::vector<literal>> fewest_remedies(std::vector<check>& open) {
    std::optional<std::vector<literal>> fewest;
    for (auto i = open.size(); i > 0 && !(fewest && fewest->size() <= 1); --i) {
      if (!fails(open[i - 1])) {
        open.erase(open.begin() + static_cast<std::ptrdiff_t>(i - 1));
      } else if (auto own = possible_remedies(open[i - 1]); !fewest || own.size() < fewest->size()) {
        fewest = std::move(own);
      }
    }
    return fewest;
  }

  // A remedy that breaks fewer other rules comes before one with a better score, so that a solution is found early.
  void sort_by_promise(std::vector<literal>& choices) {
    std::vector<std::tuple<cost, std::size_t, cost, std::size_t>> ranked;
    std::vector<check> broken;
    for (const auto& choice : choices) {
      const auto length = trail_.size();
      broken.clear();
      assume(choice, broken);
      auto major = total_;
      major.score = major.changes = 0;
      ranked.emplace_back(major, broken.size(), total_, ranked.size());
      undo_to(length);
    }
    std::ranges::sort(ranked);
    const auto unsorted = choices;
    for (std::size_t i = 0; i < ranked.size(); ++i) choices[i] = unsorted[std::get<3>(ranked[i])];
  }

  // Once it has a placement, the search looks for a cheaper one only about as long again.
  void keep_solution() {
    if (!bound_) max_steps_ = std::min(max_steps_, 2 * steps_ + min_search_steps);
    bound_ = total_;
    out_.placement = placement_;
    steps_ += placement_.size() / cells_per_step;
  }

  bool may_go_on(std::size_t depth) {
    if (bound_ && total_ >= *bound_) return false;
    const bool allowed = steps_ < max_steps_ && depth < max_search_depth;
    out_.limit_reached = out_.limit_reached || !allowed;
    return allowed;
  }

  void explore(std::vector<check> open, std::size_t depth) {
    const auto length = trail_.size();
    while (may_go_on(depth)) {
      auto choices = fewest_remedies(open);
      if (choices && choices->size() == 1) {
        assume(choices->front(), open);
        continue;
      }
      choices ? branch(*choices, open, depth) : keep_solution();
      break;
    }
    undo_to(length);
  }

  void branch(std::vector<literal>& choices, std::vector<check>& open, std::size_t depth) {
    sort_by_promise(choices);
    for (const auto& choice : choices) {
      if (!may_go_on(depth)) return;
      const auto length = trail_.size();
      steps_ += open.size();
      if (auto next = open; assume(choice, next)) explore(std::move(next), depth + 1);
      undo_to(length);
      assume({choice.at, without(any_role, choice.roles)}, open); // which is true already
    }
  }

  const rule_set& rules_;
  const rule_index& index_;
  const grid& start_;
  const quotas& wanted_;
  cost_model costs_;
  grid placement_, domain_;
  std::vector<change> trail_;
  cost total_;
  std::optional<cost> bound_;
  std::size_t steps_ = 0, max_steps_;
  search_result out_;
};

} // namespace search_detail

searcher::searcher(const problem& p)
  : problem_(p)
  , steps_per_search_(max_search_steps + max_steps_per_cell * p.options.size())
  , steps_left_(max_full_searches * steps_per_search_) {}

search_result searcher::run(const rule_set& rules, const rule_index& index, const grid& start, const grid& domain,
                            const quotas& wanted, const grid* to_beat) {
  for (const auto& l : rules.limits)
    if (search_detail::cannot_fit(l, domain, wanted)) return {};
  search_detail::tree one(problem_, rules, index, start, domain, wanted,
                          std::clamp(steps_left_, min_search_steps, steps_per_search_));
  auto found = one.run(to_beat);
  steps_left_ -= std::min(steps_left_, one.steps());
  return found;
}

} // namespace troupe::scheduler::repair
