// The steps of a restart (actors/cluster/requests/restarts.hpp). Each one must leave a way back to service.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/instance_state.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/operations/cost.hpp"
#include "actors/operations/stability.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace restart_core {

using command::restart_instance, command::restart_progress, command::restart_state;
using supervisor::takeover;

// A step that resumed days later would surprise the operator.
constexpr duration longest_obstacle = std::chrono::hours{1};
// Actions have their own timeouts. This ends a wait for an action that never begins.
constexpr duration longest_step = std::chrono::hours{24};

decision waiting_at_most(const context& c, const cause& why, duration limit) {
  return waited_for(c, why.kind) < limit ? waiting(why) : ending_with({ending::timed_out, why, true});
}

cause cause_of_abort(const cluster::state& s, const restart_progress& p) {
  cause why{.node = p.node, .resource = p.resource, .count = static_cast<std::uint32_t>(p.remaining.size())};
  why.kind = p.state == restart_state::node_lost   ? name_of(cause_kind::node_lost)
             : p.state == restart_state::unmanaged ? name_of(cause_kind::unmanaged)
                                                   : name_of(cause_kind::resource_failed);
  const auto* failed = s.find(cluster::failure_key{p.resource, p.node});
  if (failed != nullptr && p.state == restart_state::resource_failed)
    why.detail = cluster::failure_detail(failed->value);
  return why;
}

// The healthy instances of a clone may be all that still serves clients.
std::optional<cause> failing_instance(const cluster::state& s, const restart& what) {
  if (!what.node.empty()) return std::nullopt;
  for (const auto& resource : cluster::restarted_resources(s, what.subject)) {
    const auto* assigned = s.find(cluster::assignment_key{resource});
    if (assigned == nullptr || cluster::standing_of(s, resource)->may.max == 1) continue;
    for (const auto& place : assigned->value.places)
      if (const auto* f = s.find(cluster::failure_key{resource, place.node});
          f != nullptr && f->value.failed_starts > 0)
        return cause{name_of(cause_kind::instance_failing), place.node, resource};
  }
  return std::nullopt;
}

cluster::state at_step(const context& c, const restart_progress& p) {
  auto supposed = c.operation;
  supposed.step = p;
  supposed.admitted = true;
  return cluster::what_if(c.state, [&](cluster::transaction& t) { cluster::rules::store_operation(t, supposed); });
}

std::optional<cause> would_not_start(const context& c, const restart_progress& p, const restart_progress& next) {
  const auto found = cost_of({at_step(c, p), at_step(c, next), c.seen});
  if (found.incomplete) return cause{.kind = name_of(cause_kind::plan_incomplete)};
  if (found.losses.empty() && !found.lagging.empty()) return lag_cause(c.state, found.lagging.front());
  if (found.losses.empty()) return std::nullopt;
  const auto blocked = std::ranges::find_if(
      found.losses, [](const loss& each) { return each.kind == loss_kind::blocked && !each.nodes.empty(); });
  if (blocked == found.losses.end())
    return cause{name_of(cause_kind::would_not_start), next.node, found.losses.front().resource};
  return cause{.kind = name_of(cause_kind::would_not_start),
               .node = next.node,
               .resource = blocked->resource,
               .nodes = blocked->nodes};
}

// The verdict on the best other instance of a primary that is to stop on `node`. Unset: it is no primary there, or has
// no replica.
std::optional<std::pair<takeover, node_name>> best_replica(const cluster::state& s, const resource_name& resource,
                                                           const node_name& node) {
  bool stops_primary = false;
  std::optional<std::pair<takeover, node_name>> best;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (key.node == node) return void(stops_primary = h.role == config::role::promoted);
    const bool works = state_of(s, key, h) == cluster::instance_state::serving && cluster::acting_session(s, key.node);
    const auto verdict =
        works ? supervisor::judge_successor(s, resource, key.node, config::role::promoted) : takeover::no_score;
    if (!best || verdict > best->first) best = {verdict, key.node};
  });
  return stops_primary ? best : std::nullopt;
}

// Without a successor, the primary has the only current data. At level 12, a replica that lags would be promoted,
// and that is worse than an outage.
std::optional<cause> missing_successor(const cluster::state& s, const restart& what, const restart_progress& next) {
  for (const auto& each : next.awaited) {
    const auto best = best_replica(s, each.resource, next.node);
    if (!best || best->first >= takeover::agent_decides) continue;
    if (what.allow_outage && (best->first != takeover::lags || s.has(feature::fallen_scores))) continue;
    if (best->first == takeover::lags) return lag_cause(s, {each.resource, best->second});
    if (best->first == takeover::gated) return gate_cause({each.resource, best->second});
    return cause{name_of(cause_kind::no_promotable_replica), next.node, each.resource};
  }
  return std::nullopt;
}

std::optional<cause> obstacle(const context& c, const restart& what, const restart_progress& p,
                              const restart_progress& next) {
  if (auto why = missing_successor(c.state, what, next)) return why;
  return would_not_start(c, p, next);
}

// The instances of the last step. They will be needed when the next ones stop.
std::vector<cluster::holder_key> restarted_instances(const cluster::state& s, const restart_progress& p) {
  auto instances = managed_instances_on(s, p.node);
  std::erase_if(instances, [&](const cluster::holder_key& key) {
    return std::ranges::count(p.awaited, key.resource, &command::restart_baseline::resource) == 0;
  });
  return instances;
}

restart_progress with_next_step(const cluster::state& s, restart_progress p) {
  cluster::take_restart_step(s, p);
  return p;
}

std::optional<cause> refusal_of(const context& c, const restart& what, const restart_progress& p) {
  if (p.remaining.empty()) return std::nullopt;
  if (auto why = failing_instance(c.state, what)) return why;
  auto why = obstacle(c, what, p, with_next_step(c.state, p));
  // A replica that is still starting may have a score soon.
  const bool passes = why &&
                      (why->kind == cause_kind::no_promotable_replica || why->kind == cause_kind::replica_behind) &&
                      cluster::first_not_back(c.state, p) != nullptr;
  return passes ? std::nullopt : why;
}

// What the cluster is still doing, after the last step or for another reason.
std::optional<cause> unfinished_work(const cluster::state& s, const restart_progress& p) {
  if (const auto due = std::ranges::find(p.remaining, true, &restart_instance::due); due != p.remaining.end())
    return cause{name_of(cause_kind::still_active), due->node, due->resource};
  if (const auto* missing = cluster::first_not_back(s, p)) {
    const bool runs = cluster::healthy_instances(s, missing->resource).running >= missing->running;
    return cause{.kind = name_of(runs ? cause_kind::not_promoted : cause_kind::not_ready),
                 .resource = missing->resource};
  }
  if (p.remaining.empty()) return std::nullopt;
  for (const auto& [key, found] : s.all<cluster::holder_key>()) // a drain may be stopping the other instance
    if (found.value.open && found.value.open->action == config::action::stop &&
        std::ranges::count(p.awaited, key.resource, &command::restart_baseline::resource) > 0)
      return cause{name_of(cause_kind::still_active), key.node, key.resource};
  for (const auto& [key, found] : s.all<cluster::inventory_key>()) // a plan also assumes that probes succeed
    for (const auto& each : p.awaited)
      if (cluster::acting_session(s, key.node) && cluster::not_inventoried(s, each.resource, key.node))
        return cause{name_of(cause_kind::not_probed), key.node, each.resource};
  return std::nullopt;
}

// An operator may have stopped the resource, or drained its only node.
final_result completion(const cluster::state& s, const restart& what) {
  for (const auto& resource : cluster::restarted_resources(s, what.subject))
    if (cluster::healthy_instances(s, resource).running > 0) return {ending::succeeded};
  return {ending::failed, {.kind = name_of(cause_kind::not_running), .resource = resource_name{what.subject}}};
}

} // namespace restart_core

decision decide(const context& c, const restart& what, const restart::progress& p) {
  using namespace restart_core;
  if (p.state != restart_state::running) return ending_with({ending::failed, cause_of_abort(c.state, p)});
  if (auto end = interruption(c)) return ending_with(*end);
  const bool first = !c.operation.admitted;
  if (auto why = first ? refusal_of(c, what, p) : std::nullopt) return ending_with(refused(*why));
  if (auto why = unfinished_work(c.state, p))
    return first ? decision{{.step = p, .waits_for = why}} : waiting_at_most(c, *why, longest_step);
  if (p.remaining.empty()) return ending_with(completion(c.state, what));
  if (auto by = instability_of(c, restarted_instances(c.state, p))) return held_up(*by);
  auto next = with_next_step(c.state, p);
  if (auto why = first ? std::nullopt : obstacle(c, what, p, next)) return waiting_at_most(c, *why, longest_obstacle);
  return {{.step = std::move(next)}};
}

forecast preview(const context& c, const restart& what, const restart::progress& p) {
  return {.refusal = restart_core::refusal_of(c, what, p)};
}

} // namespace troupe::operations
