#include "actors/operations/drain.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/record_text.hpp"
#include "actors/operations/copies.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/operations/causes.hpp"

#include <algorithm>

namespace troupe::operations {

namespace drain_detail {

using phase = drain_status::phase;

// Agents withdraw and set promotion scores while roles change, so a missing candidate is not final at once.
constexpr duration patience = std::chrono::seconds{10};

std::set<node_name> unresponsive_nodes(const context& c) {
  auto nodes = c.seen.faults.stalled;
  nodes.insert(c.seen.faults.silent.begin(), c.seen.faults.silent.end());
  return nodes;
}

std::optional<cluster::holder_key> first_holder_on(const cluster::state& s, const node_name& node) {
  for (const auto& [key, found] : s.all<cluster::holder_key>())
    if (key.node == node) return key;
  return std::nullopt;
}

std::optional<cause> failure_elsewhere(const cluster::state& s, const resource_name& resource, const node_name& node,
                                       bool of_promotion) {
  cause found{of_promotion ? causes::promote_failed : causes::start_failed, node, resource};
  const auto& all = s.all<cluster::failure_key>();
  for (auto at = all.lower_bound({resource}); at != all.end() && at->first.resource == resource; ++at) {
    const auto& f = at->second.value;
    const bool counts = of_promotion ? f.failed_promotes > tolerated_failed_promotions : f.failed_starts > 0;
    if (!counts || at->first.node == node) continue;
    found.nodes.push_back(at->first.node);
    found.detail = cluster::failure_detail(f);
  }
  return found.nodes.empty() ? std::nullopt : std::optional(found);
}

bool has_failures(const cluster::state& s, const resource_name& resource) {
  const auto& all = s.all<cluster::failure_key>();
  const auto first = all.lower_bound({resource});
  return first != all.end() && first->first.resource == resource;
}

bool is_lost(const copies& before, const copies& after) {
  return (before.running > 0 && after.running == 0) || (before.promoted > 0 && after.promoted == 0);
}

bool is_on(const copies& counted, const node_name& node) {
  return std::ranges::any_of(counted.places, [&](const auto& place) { return place.first == node; });
}

// A plan counts an instance that is still starting. Until it is ready, the one on this node is the last working copy.
std::optional<cause> only_ready_instance(const context& c, const node_name& node, const census& planned,
                                         const std::set<node_name>& unresponsive) {
  const auto present = census::of_present(c.state, unresponsive);
  for (const auto& [resource, now] : present.all())
    if (now.places.size() == 1 && is_on(now, node) && planned.of(resource).places.size() > 1)
      return cause{.kind = causes::not_ready, .resource = resource};
  return std::nullopt;
}

// A plan skips the time until a node may act again. The resource would be stopped for all that time.
std::optional<cause> gated_successor(const context& c, const node_name& node, const census& after) {
  const auto present = census::of_present(c.state);
  for (const auto& [resource, now] : present.all()) {
    if (!is_on(now, node)) continue;
    for (const auto& place : after.of(resource).places)
      if (!now.places.contains(place) && c.state.now() < cluster::member_of(c.state, place.first)->acts_from)
        return cause{.kind = causes::late_fencing, .resource = resource, .nodes = {place.first}};
  }
  return std::nullopt;
}

// A primary or a failed start is named first, because the other losses often follow from it.
cause loss_of(const context& c, const node_name& node, const std::vector<resource_name>& lost, const census& after) {
  std::vector<resource_name> primaries;
  for (const auto& resource : lost) {
    const bool runs = after.of(resource).running > 0;
    if (auto failed = failure_elsewhere(c.state, resource, node, runs)) return *failed;
    if (runs) primaries.push_back(resource);
  }
  const auto& named = primaries.empty() ? lost : primaries;
  return {.kind = primaries.empty() ? causes::last_copy : causes::last_primary,
          .node = node,
          .resource = named.front(),
          .resources = named};
}

// Those of `lost` that another node would take over if all were healthy.
std::vector<resource_name> avoidable_losses(const context& c, const node_name& node, const cluster::state& drained,
                                            const census& before, std::vector<resource_name> lost) {
  const auto at_best = census::of_present(plan_of(c, as_if_healthy(drained, node)).after);
  std::erase_if(lost, [&](const auto& resource) { return is_lost(before.of(resource), at_best.of(resource)); });
  return lost;
}

// With `awaits_starts`, also the resources that are starting for another reason: the node may be their only fallback.
drain_progress affected_by(const context& c, const node_name& node, const supervisor::plan& plan, const census& before,
                           const census& after, bool awaits_starts) {
  std::set<resource_name> touched;
  for (const auto& step : plan.steps)
    if (step.kind == supervisor::step_kind::act) touched.insert(step.resource);
  const auto present = census::of_present(c.state);
  drain_progress p;
  for (const auto& resource : touched) {
    const auto &was = before.of(resource), &will = after.of(resource);
    const bool concerned = awaits_starts || was.places != will.places || present.of(resource).running > 0 ||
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

bool needs_primary(const cluster::state& s, const resource_name& resource) {
  const auto* configured = cluster::standing_of(s, resource);
  if (configured->may.promoted_max == 0) return false;
  const auto& defined = *cluster::definition_of(s, resource, configured->defined_at);
  return cluster::wanted_role(s, defined, cluster::group_of(s, resource)) == config::role::promoted;
}

class assessment {
public:
  assessment(const context& c, const node_name& node, const supervisor::plan& plan)
    : c_(c)
    , node_(node)
    , plan_(plan)
    , planned_(census::of_plan(c.state, plan.after))
    , present_(census::of_present(c.state, unresponsive_nodes(c))) {}

  // Unset: the resource will work elsewhere, or an operator no longer wants that.
  std::optional<drain_status> loss(const awaited_resource& awaited) {
    const auto& resource = awaited.resource;
    if (cluster::standing_of(c_.state, resource) == nullptr) return std::nullopt;
    const bool runs = planned_.of(resource).running > 0;
    if (runs && (!awaited.promoted || planned_.of(resource).promoted > 0)) return std::nullopt;
    if (auto failed = failure_elsewhere(c_.state, resource, node_, runs)) return drain_status{phase::failed, *failed};
    if (!runs && !is_still_wanted(resource)) return std::nullopt;
    if (!runs) return drain_status{phase::failed, {causes::last_copy, node_, resource}};
    if (!needs_primary(c_.state, resource)) return std::nullopt;
    if (is_changing(c_.state, resource)) return drain_status{phase::moving, {causes::not_promoted, {}, resource}};
    return final_after_patience({causes::last_primary, node_, resource});
  }

  [[nodiscard]] std::optional<drain_status> rest_on_node(const drain_options& options) const {
    const auto& s = c_.state;
    if (!cluster::acting_session(s, node_) && cluster::holds_anything(s, node_))
      return drain_status{phase::moving, {causes::node_offline, node_}};
    if (s.find(cluster::inventory_key{node_}) != nullptr)
      return drain_status{phase::moving, {causes::not_probed, node_}};
    for (const auto& [key, found] : s.all<cluster::holder_key>())
      if (key.node == node_ && plan_.after.find(key) == nullptr)
        return drain_status{phase::moving, {causes::still_active, node_, key.resource}};
    const auto stays = options.may_stay ? std::nullopt : first_holder_on(s, node_);
    if (stays) return final_after_patience({causes::cannot_move, node_, stays->resource});
    return std::nullopt;
  }

  [[nodiscard]] std::optional<drain_status> shortage(const resource_name& resource) const {
    const auto &now = present_.of(resource), &expected = planned_.of(resource);
    if (now.running < expected.running) return drain_status{phase::moving, {causes::not_ready, {}, resource}};
    if (now.promoted < expected.promoted) return drain_status{phase::moving, {causes::not_promoted, {}, resource}};
    return std::nullopt;
  }

private:
  [[nodiscard]] drain_status final_after_patience(cause why) const {
    const bool lasting = waited_for(c_, why.kind) >= patience;
    return {lasting ? phase::failed : phase::moving, std::move(why)};
  }

  // It may depend on a resource that an operator has stopped. It would then stay down without the drain too.
  bool is_still_wanted(const resource_name& resource) {
    if (has_failures(c_.state, resource)) return true;
    if (!cluster::is_to_run(c_.state, resource)) return false;
    if (!cluster::acting_session(c_.state, node_)) return true;
    if (!undone_) undone_ = census::of_present(plan_of(c_, supposing(c_, {undo_drain(node_)})).after);
    return undone_->of(resource).running > 0;
  }

  const context& c_;
  const node_name& node_;
  const supervisor::plan& plan_;
  census planned_, present_;
  std::optional<census> undone_;
};

// While the node is stopping resources and none has failed, no plan is needed.
std::optional<cause> stop_in_progress(const cluster::state& s, const node_name& node, const drain_progress& p) {
  if (std::ranges::any_of(p.awaited, [&](const auto& each) { return has_failures(s, each.resource); }))
    return std::nullopt;
  for (const auto& [key, found] : s.all<cluster::holder_key>())
    if (key.node == node && found.value.open) return cause{causes::still_active, node, key.resource};
  return std::nullopt;
}

} // namespace drain_detail

drain_plan plan_drain(const context& c, const node_name& node, const drain_options& options) {
  using namespace drain_detail;
  if (config::is_witness(c.state.config().value, node)) return {};
  drain_plan out{.effects = {claim{claim_kind::standby, node.text}}};
  const auto drained = supposing(c, out.effects);
  // The comparison is with a plan, not with the present: a resource may be on its way to this node.
  const auto without = plan_of(c, c.state), with = plan_of(c, drained);
  if (without.cut || with.cut) return {cause{causes::plan_incomplete, node}};
  if (const auto stays = options.may_stay ? std::nullopt : first_holder_on(with.after, node))
    return {cause{causes::cannot_move, node, stays->resource}};

  auto unresponsive = unresponsive_nodes(c);
  unresponsive.erase(node);
  const auto before = census::of_plan(c.state, without.after, unresponsive);
  const auto after = census::of_plan(c.state, with.after, unresponsive);
  for (const auto& [resource, counted] : before.all())
    if (is_lost(counted, after.of(resource))) out.stopping.push_back(resource);
  if (!out.stopping.empty() && !options.allow_outage) {
    const auto lost = options.pinned_may_stop ? avoidable_losses(c, node, drained, before, out.stopping) : out.stopping;
    if (!lost.empty()) return {loss_of(c, node, lost, after), out.stopping};
  }
  if (auto why = options.allow_outage ? std::nullopt : only_ready_instance(c, node, before, unresponsive))
    return {std::move(why), out.stopping};
  out.progress = affected_by(c, node, with, before, after, !options.pinned_may_stop);
  out.delay = gated_successor(c, node, after);
  return out;
}

drain_status assess_drain(const context& c, const node_name& node, const drain_progress& p,
                          const drain_options& options) {
  using namespace drain_detail;
  if (auto stopping = stop_in_progress(c.state, node, p)) return {phase::moving, *stopping};
  const auto plan = plan_of(c, c.state);
  if (plan.cut) return {phase::moving, {causes::plan_incomplete, node}};
  assessment judge(c, node, plan);
  // Primaries come first: while one is undecided, its dependents have no place in the plan either.
  for (const bool primaries : {true, false})
    for (const auto& awaited : p.awaited)
      if (awaited.promoted == primaries && !options.allow_outage)
        if (auto lost = judge.loss(awaited)) return *lost;
  if (auto rest = judge.rest_on_node(options)) return *rest;
  for (const auto& awaited : p.awaited)
    if (auto missing = judge.shortage(awaited.resource)) return *missing;
  return {phase::complete};
}

} // namespace troupe::operations
