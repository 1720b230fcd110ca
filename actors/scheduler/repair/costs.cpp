#include "actors/scheduler/repair/costs.hpp"

#include "messages/types/score.hpp"

namespace troupe::scheduler::repair {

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
    out.moves = o.present > role ? 1 : 0;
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

std::pair<std::int64_t, std::int64_t> merit_of(const problem& p, const grid& placement) {
  std::pair<std::int64_t, std::int64_t> sum;
  placement.for_each_position([&](position at) {
    if (placement[at] == absent) return;
    const auto& o = p.options[at];
    sum.first -= o.drawbacks;
    sum.second += o.merit_as(placement[at]);
  });
  return sum;
}

} // namespace troupe::scheduler::repair
