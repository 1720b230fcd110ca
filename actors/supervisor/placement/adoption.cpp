#include "actors/supervisor/placement/adoption.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/scheduler/native/parts.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::optional<node_name> probing_node(const cluster::state& s, const resource_name& r) {
  for (const auto& [key, open] : s.all<cluster::inventory_key>())
    if (std::ranges::binary_search(open.value.pending, r) && cluster::acting_session(s, key.node)) return key.node;
  return std::nullopt;
}

bool waits_for_new_node(const cluster::state& s, const resource_name& r) {
  return s.has(feature::new_node_probes) && std::ranges::any_of(s.all<cluster::inventory_key>(), [&](const auto& open) {
           const auto& node = open.first.node;
           if (!cluster::not_inventoried(s, r, node)) return false;
           if (std::holds_alternative<cluster::never_seen>(cluster::member_of(s, node)->here)) return true;
           const auto* configured = cluster::standing_of(s, r);
           return cluster::rules::has_never_joined(s, node) && configured != nullptr && configured->may.max == 1;
         });
}

bool is_awaited(const cluster::state& s, const node_name& node) {
  const auto* open = s.find(cluster::inventory_key{node});
  if (open == nullptr || !cluster::rules::has_never_joined(s, node)) return cluster::holds_anything(s, node);
  const auto& c = s.config().value;
  auto is_wanted = [&](std::size_t i) {
    return cluster::wanted_role(s, c.resources[i], cluster::group_of(s, c.resources[i].name)) != config::role::stopped;
  };
  std::vector<std::size_t> unprobed;
  for (std::size_t i = 0; i < c.resources.size(); ++i) {
    if (!std::ranges::binary_search(open->value.pending, c.resources[i].name)) continue;
    if (is_wanted(i)) return true;
    unprobed.push_back(i);
  }
  // A group or a constraint can make another resource wait for one that is stopped.
  std::set<std::string> in_orders;
  for (const auto& o : c.orders) {
    in_orders.insert({o.first, o.then});
    in_orders.insert(o.or_first.begin(), o.or_first.end());
  }
  const scheduler::configuration_parts parts(c);
  return std::ranges::any_of(unprobed, [&](std::size_t i) {
    const auto& name = c.resources[i].name;
    return in_orders.contains(name.text) || in_orders.contains(cluster::group_of(s, name)) ||
           std::ranges::any_of(parts.members(parts.part_of(i)), is_wanted);
  });
}

namespace adoption_detail {

// Assigned to a node on which it does not run well.
bool needs_recovery(const cluster::state& s, const resource_name& r) {
  const auto* assigned = s.find(cluster::assignment_key{r});
  return assigned != nullptr && std::ranges::any_of(assigned->value.places, [&](const auto& p) {
           const auto* m = cluster::member_of(s, p.node);
           if (m == nullptr || !cluster::is_present(*m)) return true;
           const auto* h = s.find(cluster::holder_key{r, 0, p.node, m->boot});
           const auto* up = h != nullptr ? std::get_if<cluster::running>(&h->value.now) : nullptr;
           return up == nullptr || !up->healthy;
         });
}

} // namespace adoption_detail

std::set<resource_name> awaiting_adoption(const cluster::state& s, const std::set<resource_name>& found_late) {
  std::set<resource_name> out;
  if (found_late.empty() && s.all<cluster::inventory_key>().empty()) return out;
  const auto& resources = s.config().value.resources;
  if (s.all<cluster::assignment_key>().size() == resources.size()) return out;
  std::optional<scheduler::configuration_parts> parts;
  std::set<std::size_t> unknown;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const auto& r = resources[i];
    if (r.target == config::role::stopped || s.find(cluster::assignment_key{r.name}) != nullptr) continue;
    if (!found_late.contains(r.name) && !probing_node(s, r.name)) continue;
    if (!parts) parts.emplace(s.config().value);
    unknown.insert(parts->part_of(i));
  }
  for (auto part : unknown) {
    const auto& members = parts->members(part);
    bool urgent =
        std::ranges::any_of(members, [&](auto i) { return adoption_detail::needs_recovery(s, resources[i].name); });
    for (auto i : members)
      if (!urgent || s.find(cluster::assignment_key{resources[i].name}) == nullptr) out.insert(resources[i].name);
  }
  return out;
}

} // namespace troupe::supervisor
