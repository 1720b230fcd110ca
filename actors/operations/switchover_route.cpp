#include "actors/operations/switchover_route.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>

namespace troupe::operations::switching {

static node_set nodes_of(const std::vector<command::placement>& places, bool promoted) {
  node_set out;
  for (const auto& place : places)
    if (!promoted || place.role == config::role::promoted) out.insert(place.node);
  return out;
}

node_set holding_nodes(const cluster::state& s, const resource_name& r, bool promoted) {
  node_set out;
  cluster::for_each_holder_of(s, r, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!promoted || h.role == config::role::promoted) out.insert(key.node);
  });
  return out;
}

node_set assigned_nodes(const cluster::state& s, const resource_name& r, bool promoted) {
  const auto* found = s.find(cluster::assignment_key{r});
  return found != nullptr ? nodes_of(found->value.places, promoted) : node_set{};
}

node_set placed_nodes(const std::vector<command::assignment>& items, const resource_name& r, bool promoted) {
  const auto found = std::ranges::find(items, r, &command::assignment::resource);
  return found != items.end() ? nodes_of(found->places, promoted) : node_set{};
}

bool is_managed_and_wanted(const cluster::state& s, const resource_name& r) {
  return cluster::standing_of(s, r) != nullptr && cluster::is_to_run(s, r) &&
         !cluster::left_alone(s, r, {}, cluster::group_of(s, r));
}

std::optional<cause> node_obstacle(const cluster::state& s, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  if (m == nullptr || !m->configured || !cluster::is_trusted(*m))
    return cause{.kind = name_of(cause_kind::node_offline), .node = node};
  for (const auto kind : {command::directive_kind::standby, command::directive_kind::maintenance})
    if (s.find(cluster::directive_key{kind, node.text}) != nullptr)
      return cause{.kind = name_of(cause_kind::node_unusable), .node = node};
  return std::nullopt;
}

// A member moves with its group. The instances of a numbered clone move one at a time.
static switchover_route subject_of(const cluster::state& s, const switchover& what,
                                   std::vector<resource_name>& members) {
  switchover_route route{.subject = what.subject, .to = what.to};
  members = {resource_name{what.subject}};
  const auto& named = s.model().named(what.subject);
  const auto* group = named.as_group != nullptr ? &named : named.parent;
  if (group == nullptr || (group->numbered && group != &named)) return route;
  route.subject = group->numbered ? std::string() : std::string(group->name);
  members = group->as_group->members;
  return route;
}

static cause located(cause_kind kind, const switchover& what, const node_set& nodes) {
  return limited(
      {.kind = name_of(kind), .node = what.from, .name = what.subject, .nodes = {nodes.begin(), nodes.end()}});
}

static or_cause<resource_name> numbered_instance(const cluster::state& s, const switchover& what,
                                                 const std::vector<resource_name>& members) {
  node_set all;
  std::vector<resource_name> matching;
  for (const auto& member : members) {
    auto nodes = holding_nodes(s, member, false);
    if (what.from.empty() ? !nodes.empty() : nodes.contains(what.from)) matching.push_back(member);
    all.merge(nodes);
  }
  if (matching.size() == 1) return matching.front();
  return std::unexpected(
      located(matching.empty() ? cause_kind::not_on_source : cause_kind::source_ambiguous, what, all));
}

or_cause<switchover_route> route_of(const cluster::state& s, const switchover& what) {
  std::vector<resource_name> members;
  auto route = subject_of(s, what, members);
  if (route.subject.empty()) {
    const auto instance = numbered_instance(s, what, members);
    if (!instance) return std::unexpected(instance.error());
    route.subject = instance->text;
    members = {*instance};
  }
  const auto primary = std::ranges::find_if(members, [&](const resource_name& member) {
    return !assigned_nodes(s, member, true).empty() || !holding_nodes(s, member, true).empty();
  });
  route.promoted = primary != members.end();
  route.resource = route.promoted ? *primary : members.front();
  if (!is_managed_and_wanted(s, route.resource))
    return std::unexpected(cause{.kind = name_of(cause_kind::not_managed), .resource = route.resource});
  const auto nodes = holding_nodes(s, route.resource, route.promoted);
  if (what.from.empty() ? nodes.empty() : !nodes.contains(what.from))
    return std::unexpected(located(cause_kind::not_on_source, what, nodes));
  if (nodes.contains(what.to))
    return std::unexpected(
        cause{.kind = name_of(cause_kind::already_on_target), .node = what.to, .name = what.subject});
  if (what.from.empty() && nodes.size() > 1) return std::unexpected(located(cause_kind::source_ambiguous, what, nodes));
  route.from = what.from.empty() ? *nodes.begin() : what.from;
  route.several = nodes.size() > 1;
  return route;
}

// The assignment may be older than the claims, so the scheduler has the last word.
bool goes_to(const cluster::state& s, const switchover_route& route, const node_name& node) {
  if (assigned_nodes(s, route.resource, route.promoted).contains(node)) return true;
  const auto placed = scheduler::place_cluster(s, scheduler::outlook::all_goes_well);
  return placed_nodes(placed.items, route.resource, route.promoted).contains(node);
}

claim ban_from(const switchover_route& route, const node_name& node) {
  return {claim_kind::ban, route.subject, node, route.promoted ? config::role::promoted : config::role::stopped};
}

static claim move_to(const switchover_route& route, const node_name& node) {
  return {.kind = claim_kind::move, .subject = route.subject, .to = node};
}

std::vector<effect> outward_claims(const cluster::state& s, const switchover_route& route) {
  std::vector<effect> out{move_to(route, route.to)};
  if (route.several) out.emplace_back(ban_from(route, route.from)); // or another instance might give way
  const auto active = holding_nodes(s, route.resource, route.promoted);
  for (const auto& n : s.config().value.nodes)
    if (!n.witness && n.name != route.to && !active.contains(n.name)) out.emplace_back(ban_from(route, n.name));
  return out;
}

std::vector<effect> return_claims(const switchover_route& route) {
  std::vector<effect> out{move_to(route, route.from), ban_from(route, route.to)};
  if (route.several) out.emplace_back(release{claim_kind::ban, route.subject, route.from});
  return out;
}

std::vector<command::assignment> placement_without_claims(const context& c, const switchover_route& route) {
  std::vector<effect> releases{release{claim_kind::move, route.subject}};
  for (const auto& [key, found] : c.state.all<cluster::directive_key>())
    if (key.kind == command::directive_kind::ban && key.subject == route.subject)
      releases.emplace_back(release{claim_kind::ban, route.subject, key.node});
  return scheduler::place_cluster(supposing(c, releases), scheduler::outlook::all_goes_well).items;
}

} // namespace troupe::operations::switching
