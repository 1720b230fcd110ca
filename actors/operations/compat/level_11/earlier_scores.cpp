#include "actors/operations/compat/level_11/earlier_scores.hpp"

#include "actors/cluster/attributes/replica_lag.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::operations::rolling_core {

// A primary comes back as a replica. Agents score the two roles differently: Redis has 1000 and 1.
static std::optional<std::int32_t> score_as_replica(const cluster::state& s, const cluster::holder_key& own,
                                                    const cluster::holder& h) {
  if (h.role != config::role::promoted) return cluster::effective_score(s, own.resource, own.node);
  std::optional<std::int32_t> lowest;
  cluster::for_each_holder_of(s, own.resource, [&](const cluster::holder_key& key, const cluster::holder& other) {
    const auto said = cluster::effective_score(s, key.resource, key.node);
    if (other.role != config::role::promoted && said > 0 && (!lowest || said < lowest)) lowest = said;
  });
  return lowest;
}

void remember_scores(const cluster::state& s, const node_name& node, rolling_history& history) {
  if (s.has(feature::successors)) return;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    const auto* configured = cluster::standing_of(s, key.resource);
    if (configured == nullptr || configured->may.promoted_max == 0) return;
    const auto now = score_as_replica(s, key, h).value_or(0);
    const auto known = std::ranges::find_if(
        history.scores, [&](const expected_score& each) { return each.resource == key.resource && each.node == node; });
    if (known != history.scores.end())
      known->score = h.role == config::role::promoted ? known->score : std::max(known->score, now);
    else if (now > 0 && history.scores.size() < max_expected_scores)
      history.scores.push_back({key.resource, node, now});
  });
}

std::optional<cause> lagging_successor(const cluster::state& s, const rolling_update_progress& p,
                                       const std::vector<successor>& promotions) {
  if (!p.history || s.has(feature::successors)) return std::nullopt;
  for (const auto& expected : p.history->scores) {
    const auto is_it = [&](const successor& each) {
      return each.resource == expected.resource && each.node == expected.node;
    };
    if (std::ranges::none_of(promotions, is_it)) continue;
    const auto now = cluster::effective_score(s, expected.resource, expected.node).value_or(0);
    if (cluster::is_far_behind(now, expected.score))
      return cause{.kind = name_of(cause_kind::replica_behind),
                   .node = expected.node,
                   .resource = expected.resource,
                   .detail = fmt::format("its promotion score is {} instead of {}", now, expected.score)};
  }
  return std::nullopt;
}

} // namespace troupe::operations::rolling_core
