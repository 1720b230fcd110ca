#include "actors/scheduler/repair/costs.hpp"

#include "messages/types/score.hpp"

#include <set>

namespace troupe::scheduler::repair {

namespace cost_detail {

constexpr std::size_t max_restarts_counted = 32;

bool names(const relation& r, std::size_t other) {
  return std::ranges::count(r.others, other, &term::resource) > 0;
}

// Leaves out the resources that must run with `first`, because their own moves count.
std::int64_t restarts_after(const problem& p, const rule_index& index, const grid& present, const term& first) {
  if (p.resources[first.resource].most(first.roles) != 1) return 0;
  const auto relations_to = [&](std::size_t r, auto visit) {
    for (const auto rule : index.rules_of(r))
      if (const auto* each = p.rules.relation_at(rule); each != nullptr && !each->apart && names(*each, r))
        visit(*each);
  };
  std::set<std::size_t> seen{first.resource};
  relations_to(first.resource, [&](const relation& r) {
    if (r.within != reach::cluster) seen.insert(r.subject.resource);
  });
  std::vector<std::size_t> restarted;
  const auto add = [&](const relation& r) {
    if (r.is_order() && r.exempt.empty() && count_of(present, r.subject.resource, r.subject.roles) > 0 &&
        seen.insert(r.subject.resource).second)
      restarted.push_back(r.subject.resource);
  };
  relations_to(first.resource, [&](const relation& r) {
    if (r.others.size() == 1 && r.others.front().roles == first.roles) add(r);
  });
  for (std::size_t i = 0; i < std::min(restarted.size(), max_restarts_counted); ++i) relations_to(restarted[i], add);
  return static_cast<std::int64_t>(restarted.size());
}

} // namespace cost_detail

void count_restarts(problem& p, const rule_index& index) {
  const auto present = p.grid_of(&option::present);
  for (std::size_t r = 0; r < p.resources.size(); ++r) {
    p.resources[r].restarts_by_stop = cost_detail::restarts_after(p, index, present, {r, active});
    p.resources[r].restarts_by_demotion = cost_detail::restarts_after(p, index, present, {r, promoted});
  }
}

cost& cost::operator+=(const cost& other) {
  drawbacks += other.drawbacks;
  requests += other.requests;
  promotion += other.promotion;
  moves += other.moves;
  score += other.score;
  changes += other.changes;
  return *this;
}

cost_model::cost_model(const problem& p, const grid& start)
  : problem_(p)
  , start_(start)
  , summaries_(start.resources()) {}

const cost_model::summary& cost_model::summary_of(std::size_t resource) {
  auto& known = summaries_[resource];
  if (known) return *known;
  summary found;
  for (std::size_t n = 0; n < start_.nodes(); ++n) {
    const auto& o = problem_.options[{resource, n}];
    if ((o.usable() & active) != 0) found.best_score = std::max(found.best_score, o.score);
    if ((o.usable() & promoted) != 0) found.best_rank = std::max(found.best_rank, o.promotion_rank);
    found.has_primary = found.has_primary || (o.usable() & o.present & promoted) != 0;
    found.is_displaced = found.is_displaced || (o.can_stay() && start_[{resource, n}] == absent);
  }
  return *(known = found);
}

cost cost_model::of(position at, role_set role) {
  const auto from = start_[at];
  if (role == from) return {};
  const auto& o = problem_.options[at];
  cost out{.changes = role == o.proposed ? 1 : 2};
  if (role < from) {
    const auto& d = problem_.resources[at.resource];
    if (o.present > role)
      out.moves = 1 + (o.present == promoted ? d.restarts_by_demotion : 0) + (role == absent ? d.restarts_by_stop : 0);
    return out;
  }
  const auto& all = summary_of(at.resource);
  if ((o.failed & role) != 0 && o.proposed < role) out.drawbacks = 1; // the engine chooses the node of a retry
  if (from == absent) {
    const bool runs_once = problem_.resources[at.resource].max == 1;
    out.drawbacks += o.drawbacks;
    out.requests = runs_once && all.best_score >= score::limit && o.score < score::limit ? 1 : 0;
    out.moves = all.is_displaced && o.present == absent && o.proposed == absent ? 1 : 0;
    out.score = std::max(all.best_score - o.score, 0);
  }
  if (role == promoted && o.present != promoted && o.proposed != promoted)
    out.promotion = std::max(all.best_rank - o.promotion_rank, 0) + (all.has_primary ? 1 : 0);
  return out;
}

cost cost_model::of(const grid& placement) {
  cost sum;
  placement.for_each_position([&](position at) {
    if (placement[at] != start_[at]) sum += of(at, placement[at]);
  });
  return sum;
}

merit merit_of(const problem& p, const grid& placement, std::size_t resource) {
  merit sum;
  for (std::size_t n = 0; n < placement.nodes(); ++n)
    if (const position at{resource, n}; placement[at] != absent)
      sum += {-p.options[at].drawbacks, p.options[at].merit_as(placement[at])};
  return sum;
}

merit merit_of(const problem& p, const grid& placement) {
  merit sum;
  for (std::size_t r = 0; r < placement.resources(); ++r) sum += merit_of(p, placement, r);
  return sum;
}

} // namespace troupe::scheduler::repair
