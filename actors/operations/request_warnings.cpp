#include "actors/operations/request_warnings.hpp"

#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/attributes/decisive_attributes.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/request_effect.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/operations/cost.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/model.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>
#include <set>

namespace troupe::operations {

namespace warning_detail {

cause_kind kind_of(const loss& each) {
  if (each.kind == loss_kind::unconfirmed) return cause_kind::start_unconfirmed;
  return each.primary ? cause_kind::would_demote : cause_kind::would_stop;
}

std::vector<cause> causes_of(const cluster::state& before, const cost& found) {
  if (found.incomplete) return {unknown_cost().what};
  std::vector<cause> out;
  std::set<resource_name> named;
  for (const auto& each : found.losses) {
    if (!each.is_outage() || !named.insert(each.resource).second) continue;
    auto same = std::ranges::find(out, name_of(kind_of(each)), &cause::kind);
    if (same == out.end()) same = out.insert(same, {.kind = name_of(kind_of(each)), .resource = each.resource});
    same->resources.push_back(each.resource);
    if (each.kind == loss_kind::blocked && same->nodes.empty()) same->nodes = each.nodes;
  }
  if (const auto lag = std::ranges::find_if(found.losses, &loss::is_lag); lag != found.losses.end())
    out.push_back(lag_cause(*lag));
  if (!found.lagging.empty()) {
    auto& lag = out.emplace_back(lag_cause(before, found.lagging.front()));
    lag.kind = name_of(cause_kind::would_lose_data);
    for (const auto& each : found.lagging) lag.resources.push_back(each.resource);
  }
  if (!found.gated.empty()) {
    auto& delay = out.emplace_back(gate_cause(found.gated.front()));
    for (const auto& each : found.gated) delay.resources.push_back(each.resource);
  }
  if (!found.fenced.empty()) out.push_back({.kind = name_of(cause_kind::would_fence), .nodes = found.fenced});
  return out;
}

std::optional<node_name> fence_target(const command::body& what) {
  if (const auto* attempt = std::get_if<command::fence_attempt>(&what)) return attempt->target;
  const auto* d = std::get_if<command::directive>(&what);
  if (d == nullptr || d->kind != command::directive_kind::fence || d->lifted) return std::nullopt;
  return node_name{d->subject};
}

// The node is gone until it has rebooted, so its resources need other nodes as after a standby.
std::vector<cause> causes_of_fencing(const cluster::state& s, const node_name& target, const observations& seen) {
  if (!cluster::is_trusted(*cluster::member_of(s, target))) return {};
  const auto gone = cluster::what_if(s, [&](cluster::transaction& t) { cluster::suppose_standby(t, target); });
  const auto found = cost_of({s, gone, seen, target});
  auto out = causes_of(s, found);
  auto quorum = found.votes.obstacle;
  if (quorum && cluster::can_give_up_vote(s, target)) quorum->kind = name_of(cause_kind::gives_up_vote);
  if (quorum) out.insert(out.begin(), std::move(*quorum));
  return out;
}

// The other node of a pair serves by the last state that it has applied.
std::optional<cause> change_missed_by_peer(const cluster::state& before, const cluster::state& after,
                                           const observations& seen) {
  const auto addresses = cluster::pair_addresses(before);
  if (addresses.empty()) return std::nullopt;
  const auto peer = cluster::peer_in_pair(before, before.constitution().voters.front().node).value();
  if (cluster::acting_session(before, peer) && !unresponsive_nodes(seen).contains(peer)) return std::nullopt;
  if (config::find_node(after.config().value, peer) == nullptr) return std::nullopt;
  const auto was = cluster::prohibitions_on(before, peer), is = cluster::prohibitions_on(after, peer);
  cause missed{.kind = name_of(cause_kind::peer_misses_change), .node = peer};
  for (const auto& r : addresses) {
    const bool is_forbidden = is.contains(r) && (!was.contains(r) || is.at(r) < was.at(r));
    const auto parameters = [&](const cluster::state& s) { return s.model().named(r.text).as_resource->params; };
    if (is_forbidden || !cluster::fails_over_in_pair(after, r) || parameters(before) != parameters(after))
      missed.resources.push_back(r);
  }
  if (missed.resources.empty()) return std::nullopt;
  missed.resource = missed.resources.front();
  return missed;
}

bool decides_nothing(const cluster::state& s, const command::body& what) {
  const auto* set = std::get_if<command::attributes>(&what);
  if (set == nullptr) return false;
  const cluster::decisive_attributes decisive(s);
  return std::ranges::none_of(set->items, [&](const auto& item) { return decisive.contains(item.name); });
}

std::vector<explained_cause> with_texts(const std::vector<cause>& all) {
  std::vector<explained_cause> out;
  out.reserve(all.size());
  for (const auto& each : all) out.push_back({limited(each), cause_text(each)});
  return out;
}

} // namespace warning_detail

bool may_have_cost(const command::body& what) {
  if (const auto* d = std::get_if<command::directive>(&what))
    return d->kind != command::directive_kind::shutdown && d->kind != command::directive_kind::rolling;
  if (const auto* asked = std::get_if<command::operation_requested>(&what))
    return std::holds_alternative<revoke_ticket>(asked->what); // it cannot be refused
  return !std::holds_alternative<command::operation_reported>(what) &&
         !std::holds_alternative<command::evacuation>(what) && !std::holds_alternative<command::token_created>(what) &&
         !std::holds_alternative<command::token_revoked>(what);
}

std::vector<explained_cause> warnings_for(const cluster::state& s, const command::command& asked,
                                          const observations& seen) {
  using namespace warning_detail;
  if (!may_have_cost(asked.what) || decides_nothing(s, asked.what)) return {};
  auto after = s;
  const auto tried = cluster::apply_request(after, asked);
  if (tried.done.answer.refused != refusal::none || tried.unchanged) return {};
  const auto target = fence_target(asked.what);
  auto causes = target ? causes_of_fencing(s, *target, seen) : causes_of(s, cost_of({s, after, seen}));
  if (auto missed = change_missed_by_peer(s, after, seen)) causes.push_back(std::move(*missed));
  if (auto later = target ? std::vector<resource_name>{} : deferred_resources(s, after, seen); !later.empty())
    causes.push_back({.kind = name_of(cause_kind::deferred), .resource = later.front(), .resources = later});
  return with_texts(causes);
}

bool was_overtaken(const cluster::state& weighed, const cluster::state& now, log_index index) {
  const auto is_between = [&](log_index version) { return weighed.index() < version && version < index; };
  return is_between(now.version_of(cluster::configuration_key{})) ||
         std::ranges::any_of(now.all<cluster::directive_key>(),
                             [&](const auto& row) { return is_between(row.second.version); });
}

std::vector<explained_cause> warnings_since(const cluster::state& weighed, const cluster::state& now,
                                            const observations& seen) {
  return warning_detail::with_texts(warning_detail::causes_of(weighed, cost_of({weighed, now, seen})));
}

explained_cause unknown_cost() {
  return {{name_of(cause_kind::plan_incomplete)},
          "the effect of this request could not be checked. Run `troupe status`"};
}

namespace deferral {

// Without the node, which may differ between two plans that do the same for a resource.
using action_set = std::set<std::pair<resource_name, supervisor::step_action>>;

bool has_unmanaged(const cluster::state& s) {
  return !std::ranges::all_of(s.config().value.resources, &config::resource::managed);
}

action_set actions_of(cluster::state s, std::optional<config::cluster> configuration, const observations& seen) {
  const supervisor::plan_question question{
      .configuration = std::move(configuration), .now = seen.now, .with_reasons = false};
  action_set out;
  for (const auto& step : supervisor::make_plan(std::move(s), question, seen.self).steps)
    if (step.kind == supervisor::step_kind::act) out.emplace(step.resource, step.action);
  return out;
}

action_set actions_if_managed(const cluster::state& s, const observations& seen) {
  std::optional<config::cluster> all_managed;
  if (has_unmanaged(s))
    for (auto& r : all_managed.emplace(s.config().value).resources) r.managed = true;
  const auto end_maintenance = [](auto& t) { cluster::suppose_lifted(t, command::directive_kind::maintenance); };
  return actions_of(cluster::what_if(s, end_maintenance), std::move(all_managed), seen);
}

} // namespace deferral

std::vector<resource_name> deferred_resources(const cluster::state& before, const cluster::state& after,
                                              const observations& seen) {
  using namespace deferral;
  const auto is_maintenance = [](const auto& row) { return row.first.kind == command::directive_kind::maintenance; };
  if (std::ranges::none_of(after.all<cluster::directive_key>(), is_maintenance) && !has_unmanaged(after)) return {};
  auto actions = actions_if_managed(after, seen);
  if (!actions.empty())
    for (const auto& each : actions_of(after, std::nullopt, seen)) actions.erase(each);
  if (!actions.empty())
    for (const auto& each : actions_if_managed(before, seen)) actions.erase(each);
  std::vector<resource_name> out;
  for (const auto& [resource, action] : actions)
    // A new resource may be running already, as in a takeover. Only its probes can tell.
    if (cluster::standing_of(before, resource) != nullptr && (out.empty() || out.back() != resource))
      out.push_back(resource);
  return out;
}

} // namespace troupe::operations
