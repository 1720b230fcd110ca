#include "actors/operations/rolling_history.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/cluster/record_text.hpp"
#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::operations::rolling_core {

static bool has_no_node(const loss& each) {
  return each.is_outage() && (each.kind == loss_kind::no_node || each.kind == loss_kind::failed);
}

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

rolling_history survey(const context& c, const std::vector<node_name>& nodes) {
  rolling_history out;
  std::map<resource_name, bool> only_primary;
  for (const auto& node : nodes) {
    if (!cluster::holds_anything(c.state, node)) continue;
    for (const auto& each : cost_of_drain(c, node).losses)
      if (each.pinned || has_no_node(each)) only_primary.try_emplace(each.resource, true).first->second &= each.primary;
  }
  for (const auto& [resource, promoted] : only_primary) out.without_fallback.push_back({resource, promoted});
  for (const auto& node : c.state.config().value.nodes) remember_scores(c.state, node.name, out);
  return out;
}

outage_policy accepted_outages(const context& c, const rolling_update& what, const rolling_update_progress& p) {
  if (!what.allow_outage) return accept_none;
  return [began = c.operation.began, history = p.history](const loss& each) {
    if (!history) return each.pinned || (has_no_node(each) && each.failed_at <= began);
    return each.kind != loss_kind::stranded && (each.pinned || each.kind != loss_kind::blocked) &&
           std::ranges::any_of(history->without_fallback, [&](const awaited_resource& known) {
             return known.resource == each.resource && (each.primary || !known.promoted);
           });
  };
}

std::optional<cause> failure_on_patched_node(const context& c, const rolling_update_progress& p) {
  std::map<node_name, stamp> since;
  for (const auto& node : p.done) since[node] = c.operation.began;
  if (p.history)
    for (const auto& each : p.history->patched) since[each.node] = each.since;
  for (const auto& [key, found] : c.state.all<cluster::failure_key>()) {
    const auto patched = since.find(key.node);
    if (patched == since.end() || found.value.last <= patched->second) continue;
    // A probe that has always failed there fails again after the reboot, which is later than `began`.
    if (!p.history && found.value.operation == cluster::failed_operation::probe) continue;
    return cause{.kind = name_of(cause_kind::failed_after_command),
                 .node = key.node,
                 .resource = key.resource,
                 .detail = cluster::failure_detail(found.value)};
  }
  for (const auto& lost : c.state.constitution().recent_losses)
    if (const auto patched = since.find(lost.node); p.history && patched != since.end() && lost.at > patched->second)
      return cause{name_of(cause_kind::node_lost), lost.node};
  return std::nullopt;
}

promotion_list coming_promotions(const cluster::state& s, const node_name& node) {
  promotion_list out;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    const auto* assigned = s.find(cluster::assignment_key{key.resource});
    const bool has_begun = h.open || s.find(cluster::notices_key{key.resource}) != nullptr;
    if (h.role != config::role::promoted || has_begun || assigned == nullptr) return;
    for (const auto& place : assigned->value.places)
      if (place.role == config::role::promoted && place.node != node) out.emplace_back(key.resource, place.node);
  });
  return out;
}

std::optional<cause> lagging_successor(const cluster::state& s, const rolling_update_progress& p,
                                       const promotion_list& promotions) {
  if (!p.history) return std::nullopt;
  for (const auto& expected : p.history->scores) {
    if (std::ranges::count(promotions, std::pair{expected.resource, expected.node}) == 0) continue;
    const auto now = cluster::effective_score(s, expected.resource, expected.node).value_or(0);
    if (std::int64_t{now} * cluster::max_primary_score_ratio < expected.score)
      return cause{.kind = name_of(cause_kind::replica_behind),
                   .node = expected.node,
                   .resource = expected.resource,
                   .detail = fmt::format("its promotion score is {} instead of {}", now, expected.score)};
  }
  return std::nullopt;
}

} // namespace troupe::operations::rolling_core
