#include "actors/operations/drain.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace drain_detail {

using phase = drain_status::phase;

// Agents withdraw and set promotion scores while roles change, and a fencing may be about to succeed. So these losses
// are not final at once.
constexpr duration patience = std::chrono::seconds{10};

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
  cause why{.node = node, .resource = first.resource, .nodes = first.nodes, .detail = first.detail};
  switch (first.kind) {
  case loss_kind::failed:
    why.kind = name_of(first.primary ? cause_kind::promote_failed : cause_kind::start_failed);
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

bool is_on(const copies& counted, const node_name& node) {
  return std::ranges::any_of(counted.places, [&](const auto& place) { return place.first == node; });
}

// The node has the only working instance of a clone.
bool serves_alone(const cluster::state& s, const census& present, const loss& each, const node_name& node) {
  return !each.primary && cluster::standing_of(s, each.resource)->may.max != 1 &&
         is_on(present.of(each.resource), node);
}

// A plan skips the time until a node may act again. The resource would be stopped for all that time.
std::optional<cause> gated_successor(const context& c, const node_name& node, const census& present,
                                     const census& after) {
  for (const auto& [resource, now] : present.all()) {
    if (!is_on(now, node)) continue;
    for (const auto& place : after.of(resource).places)
      if (!now.places.contains(place) && c.state.now() < cluster::member_of(c.state, place.first)->acts_from)
        return cause{.kind = name_of(cause_kind::late_fencing), .resource = resource, .nodes = {place.first}};
  }
  return std::nullopt;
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

drain_status status_of(const context& c, const std::vector<loss>& lost, const node_name& node) {
  const auto& first = lost.front();
  auto why = cause_of(lost, node);
  if (first.kind == loss_kind::unconfirmed) return {phase::moving, std::move(why)};
  if (first.kind == loss_kind::failed || (first.kind == loss_kind::no_node && !first.primary))
    return {phase::failed, std::move(why)};
  if (first.primary && is_changing(c.state, first.resource))
    return {phase::moving, {name_of(cause_kind::not_promoted), {}, first.resource}};
  const auto detection = first.kind == loss_kind::blocked ? c.state.config().value.tolerate : duration{};
  const bool lasts = waited_for(c, why.kind) >= patience + detection;
  return {lasts ? phase::failed : phase::moving, std::move(why)};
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
  const auto present = census::of_present(c.state, unresponsive_nodes(c.seen));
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
  const auto present = census::of_present(c.state);
  const auto lost = unaccepted(found, accepts);
  std::set<resource_name> stopping;
  for (const auto& each : found.losses)
    if (each.is_outage() && is_final(each)) stopping.insert(each.resource);
  drain_plan out{.stopping = {stopping.begin(), stopping.end()}};
  if (!lost.empty() && lost.front().kind != loss_kind::unconfirmed) out.obstacle = cause_of(lost, node);
  for (const auto& each : lost)
    if (!out.obstacle && serves_alone(c.state, present, each, node)) out.obstacle = cause_of({each}, node);
  if (out.obstacle) return out;

  out.progress = affected_by(c, node, present, found);
  out.effects = {claim{claim_kind::standby, node.text}};
  out.delay = lost.empty() ? gated_successor(c, node, present, found.with) : cause_of(lost, node);
  for (const auto& step : found.plan.steps)
    if (step.kind == supervisor::step_kind::act && step.action == supervisor::step_action::promote)
      out.promotions.emplace_back(step.resource, step.node);
  return out;
}

drain_status assess_drain(const context& c, const node_name& node, const drain_progress& p,
                          const outage_policy& accepts) {
  using namespace drain_detail;
  if (auto stopping = stop_in_progress(c.state, node, p)) return {phase::moving, *stopping};
  const auto found = cost_of({supposing(c, {undo_drain(node)}), c.state, c.seen, node, c.operation.id, p.awaited});
  if (found.incomplete) return {phase::moving, {name_of(cause_kind::plan_incomplete), node}};
  const auto lost = unaccepted(found, [&](const loss& each) {
    const auto was_promised = [&](const awaited_resource& awaited) {
      return awaited.resource == each.resource && (awaited.promoted || !each.primary);
    };
    return accepts(each) && (each.kind == loss_kind::stranded || std::ranges::none_of(p.awaited, was_promised));
  });
  if (!lost.empty() && is_final(lost.front())) return status_of(c, lost, node);
  if (auto rest = rest_on_node(c.state, node, found.plan)) return {phase::moving, *rest};
  if (!lost.empty()) return status_of(c, lost, node);
  if (auto missing = shortage(c, p, found.with)) return {phase::moving, *missing};
  return {phase::complete};
}

} // namespace troupe::operations
