#include "actors/operations/drain.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace drain_detail {

// Agents withdraw and set promotion scores while roles change, and a fencing may be about to succeed. So these losses
// are not final at once.
constexpr duration patience = std::chrono::seconds{10};
// An agent elects in its monitors, so their intervals add to this.
constexpr duration election_patience = std::chrono::minutes{2};
// The scheduler repeats a failed promotion in place before it chooses another instance.
constexpr std::uint32_t repeated_promotions = 1;

// A failure or a primary is named first, because the other losses often follow from it.
int rank_of(const loss& each) {
  switch (each.kind) {
  case loss_kind::failed: return each.primary ? 0 : 1;
  case loss_kind::no_node:
  case loss_kind::blocked: return each.primary ? 2 : 3;
  case loss_kind::stranded: return 4;
  case loss_kind::unconfirmed: break;
  }
  return 5;
}

// The resource stops, even if everything else goes well.
bool is_final(const loss& each) {
  return each.kind != loss_kind::stranded && each.kind != loss_kind::unconfirmed;
}

std::vector<loss> unaccepted(const cost& found, const outage_policy& accepts) {
  std::vector<loss> out;
  std::ranges::copy_if(found.losses, std::back_inserter(out),
                       [&](const loss& each) { return each.is_outage() && !accepts(each); });
  std::ranges::stable_sort(out, {}, rank_of);
  return out;
}

// For the first of the sorted losses.
cause cause_of(const std::vector<loss>& lost, const node_name& node) {
  const auto& first = lost.front();
  if (first.is_lag) return lag_cause(first);
  cause why{.node = node, .resource = first.resource, .nodes = first.nodes, .detail = first.detail};
  switch (first.kind) {
  case loss_kind::failed:
    why.kind = name_of(first.primary ? cause_kind::promote_failed : cause_kind::start_failed);
    if (first.is_untried) why.kind = name_of(cause_kind::cannot_run);
    return why;
  case loss_kind::stranded: why.kind = name_of(cause_kind::cannot_move); return why;
  case loss_kind::unconfirmed:
    return {name_of(first.primary ? cause_kind::not_promoted : cause_kind::not_ready), {}, first.resource};
  case loss_kind::no_node:
  case loss_kind::blocked: break;
  }
  why.kind = name_of(first.primary ? cause_kind::last_primary : cause_kind::last_copy);
  for (const auto& each : lost)
    if (rank_of(each) == rank_of(first)) why.resources.push_back(each.resource);
  return why;
}

// The node has the only working instance of a clone.
bool serves_alone(const cluster::state& s, const census& present, const loss& each, const node_name& node) {
  return !each.primary && cluster::standing_of(s, each.resource)->may.max != 1 &&
         present.of(each.resource).nodes().contains(node);
}

drain_progress affected_by(const context& c, const node_name& node, const census& present, const cost& found) {
  std::set<resource_name> touched;
  for (const auto& step : found.plan.steps)
    if (step.kind == supervisor::step_kind::act) touched.insert(step.resource);
  drain_progress p;
  for (const auto& resource : touched) {
    const auto &was = found.without.of(resource), &will = found.with.of(resource);
    const bool concerned = was.places != will.places || present.of(resource).running > 0 ||
                           cluster::may_be_active_on(c.state, resource, node).active > 0;
    if (concerned && was.running > 0 && will.running > 0)
      p.awaited.push_back({resource, was.promoted > 0 && will.promoted > 0});
  }
  return p;
}

bool is_changing(const cluster::state& s, const resource_name& resource) {
  bool busy = s.find(cluster::notices_key{resource}) != nullptr;
  cluster::for_each_holder_of(s, resource, [&](const auto&, const cluster::holder& h) {
    busy = busy || cluster::unfinished_action(h).has_value();
  });
  return busy;
}

bool repeats_promotion(const cluster::state& s, const loss& each) {
  return each.primary && std::ranges::any_of(each.nodes, [&](const node_name& node) {
           return s.find(cluster::failure_key{each.resource, node})->value.failed_promotes <= repeated_promotions;
         });
}

hindrance hindrance_of(const context& c, const std::vector<loss>& lost, const node_name& node) {
  const auto& first = lost.front();
  auto why = cause_of(lost, node);
  const cause not_promoted{name_of(cause_kind::not_promoted), {}, first.resource};
  if (first.kind == loss_kind::unconfirmed) return {std::move(why)};
  if (first.kind == loss_kind::failed && repeats_promotion(c.state, first)) return {not_promoted};
  if (first.is_lag || first.kind == loss_kind::failed || (first.kind == loss_kind::no_node && !first.primary))
    return {std::move(why), true};
  if (first.primary && is_changing(c.state, first.resource)) return {not_promoted};
  const auto detection = first.kind == loss_kind::blocked ? c.state.config().value.tolerate : duration{};
  const bool lasts = waited_for(c, why.kind) >= patience + detection;
  return {std::move(why), lasts};
}

// A plan supposes that the agent elects a primary. It may never do so.
std::optional<hindrance> pending_election(const context& c, const node_name& node, const drain_progress& p,
                                          const census& planned) {
  const auto& s = c.state;
  for (const auto& each : p.awaited) {
    if (!each.promoted || planned.of(each.resource).promoted == 0 || !supervisor::agent_elects(s, each.resource) ||
        cluster::may_be_active(s, each.resource).promoted > 0)
      continue;
    duration longest{};
    for (const auto& m :
         cluster::definition_of(s, each.resource, cluster::standing_of(s, each.resource)->defined_at)->monitors)
      longest = std::max(longest, m.interval);
    const cause why{name_of(cause_kind::not_promoted), {}, each.resource};
    if (waited_for(c, why.kind) < election_patience + longest) return hindrance{why};
    return hindrance{{name_of(cause_kind::last_primary), node, each.resource}, true};
  }
  return std::nullopt;
}

std::optional<cause> rest_on_node(const cluster::state& s, const node_name& node, const supervisor::plan& plan) {
  if (!cluster::acting_session(s, node) && cluster::holds_anything(s, node))
    return cause{name_of(cause_kind::node_offline), node};
  if (s.find(cluster::inventory_key{node}) != nullptr) return cause{name_of(cause_kind::not_probed), node};
  for (const auto& [key, found] : s.all<cluster::holder_key>())
    if (key.node == node && plan.after.find(key) == nullptr)
      return cause{name_of(cause_kind::still_active), node, key.resource};
  return std::nullopt;
}

std::optional<cause> shortage(const context& c, const drain_progress& p, const census& planned) {
  const census present(c.state, unresponsive_nodes(c.seen));
  for (const auto& each : p.awaited) {
    const auto &now = present.of(each.resource), &expected = planned.of(each.resource);
    if (now.running < expected.running) return cause{name_of(cause_kind::not_ready), {}, each.resource};
    if (now.promoted < expected.promoted) return cause{name_of(cause_kind::not_promoted), {}, each.resource};
  }
  return std::nullopt;
}

// While the node is stopping resources and none has failed, no plan is needed.
std::optional<cause> stop_in_progress(const cluster::state& s, const node_name& node, const drain_progress& p) {
  if (std::ranges::any_of(p.awaited, [&](const auto& each) { return has_failures(s, each.resource); }))
    return std::nullopt;
  for (const auto& [key, found] : s.all<cluster::holder_key>())
    if (key.node == node && found.value.open) return cause{name_of(cause_kind::still_active), node, key.resource};
  return std::nullopt;
}

} // namespace drain_detail

cost cost_of_drain(const context& c, const node_name& node) {
  return cost_of({c.state, supposing(c, {claim{claim_kind::standby, node.text}}), c.seen, node, c.operation.id});
}

drain_plan plan_drain(const context& c, const node_name& node, const outage_policy& accepts) {
  using namespace drain_detail;
  if (config::is_witness(c.state.config().value, node)) return {};
  const auto found = cost_of_drain(c, node);
  if (found.incomplete) return {cause{name_of(cause_kind::plan_incomplete), node}};
  const census present(c.state);
  const auto lost = unaccepted(found, accepts);
  std::set<resource_name> stopping;
  for (const auto& each : found.losses)
    if (each.is_outage() && is_final(each)) stopping.insert(each.resource);
  drain_plan out{.stopping = {stopping.begin(), stopping.end()}};
  if (!lost.empty() && lost.front().kind != loss_kind::unconfirmed) out.obstacle = cause_of(lost, node);
  for (const auto& each : lost)
    if (!out.obstacle && serves_alone(c.state, present, each, node)) out.obstacle = cause_of({each}, node);
  if (!out.obstacle && !found.lagging.empty()) out.obstacle = lag_cause(c.state, found.lagging.front());
  if (out.obstacle) return out;

  out.progress = affected_by(c, node, present, found);
  out.effects = {claim{claim_kind::standby, node.text}};
  if (!found.gated.empty()) out.delay = gate_cause(found.gated.front());
  if (!lost.empty()) out.delay = cause_of(lost, node);
  return out;
}

std::optional<hindrance> assess_drain(const context& c, const node_name& node, const drain_progress& p,
                                      const outage_policy& accepts) {
  using namespace drain_detail;
  for (const auto& each : coming_promotions(c.state, node))
    if (supervisor::judge_successor(c.state, each.resource, each.node, config::role::promoted) ==
        supervisor::takeover::lags)
      return hindrance{lag_cause(c.state, each), true};
  if (auto stopping = stop_in_progress(c.state, node, p)) return hindrance{*stopping};
  const auto found = cost_of({supposing(c, {undo_drain(node)}), c.state, c.seen, node, c.operation.id, p.awaited});
  if (found.incomplete) return hindrance{{name_of(cause_kind::plan_incomplete), node}};
  const auto lost = unaccepted(found, [&](const loss& each) {
    const auto was_promised = [&](const awaited_resource& awaited) {
      return awaited.resource == each.resource && (awaited.promoted || !each.primary);
    };
    return accepts(each) && (each.kind == loss_kind::stranded || std::ranges::none_of(p.awaited, was_promised));
  });
  if (!lost.empty() && is_final(lost.front())) return hindrance_of(c, lost, node);
  if (auto rest = rest_on_node(c.state, node, found.plan)) return hindrance{*rest};
  if (auto election = pending_election(c, node, p, found.with)) return election;
  if (!lost.empty()) return hindrance_of(c, lost, node);
  if (auto missing = shortage(c, p, found.with)) return hindrance{*missing};
  return unstable_successor(c, node, p.awaited);
}

std::vector<successor> coming_promotions(const cluster::state& s, const node_name& node) {
  std::vector<successor> out;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    const auto* assigned = s.find(cluster::assignment_key{key.resource});
    const bool has_begun = h.open || s.find(cluster::notices_key{key.resource}) != nullptr;
    if (h.role != config::role::promoted || has_begun || assigned == nullptr) return;
    for (const auto& place : assigned->value.places)
      if (place.role == config::role::promoted && place.node != node) out.push_back({key.resource, place.node});
  });
  return out;
}

} // namespace troupe::operations
