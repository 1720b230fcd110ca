#include "actors/supervisor/placement/adoption.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <map>
#include <numeric>

namespace troupe::supervisor {

std::optional<node_name> probing_node(const cluster::state& s, const resource_name& r) {
  for (const auto& [key, open] : s.all<cluster::inventory_key>())
    if (std::ranges::binary_search(open.value.pending, r) && cluster::acting_session(s, key.node)) return key.node;
  return std::nullopt;
}

bool waits_for_new_node(const cluster::state& s, const resource_name& r) {
  return std::ranges::any_of(s.all<cluster::inventory_key>(), [&](const auto& open) {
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
  const auto is_ordered = [](const config::subject* x) { return x && !(x->as_first.empty() && x->as_then.empty()); };
  const scheduler::configuration_parts parts(s.model(), scheduler::configuration_parts::orders::separate);
  std::set<std::size_t> examined;
  return std::ranges::any_of(unprobed, [&](std::size_t i) {
    const auto& r = s.model().resources()[i];
    const auto part = parts.part_of(i);
    return is_ordered(&r) || is_ordered(r.parent) ||
           (examined.insert(part).second && std::ranges::any_of(parts.members(part), is_wanted));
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

// No primary is assigned, but a replica that is being probed may have been promoted by hand.
bool awaits_roles(const cluster::state& s, const config::resource& r) {
  const auto* assigned = r.promotable ? s.find(cluster::assignment_key{r.name}) : nullptr;
  if (assigned == nullptr) return false;
  const auto& places = assigned->value.places;
  return std::ranges::count(places, config::role::promoted, &command::placement::role) == 0 &&
         std::ranges::any_of(places, [&](const command::placement& p) {
           return cluster::acting_session(s, p.node) && cluster::not_inventoried(s, r.name, p.node);
         });
}

} // namespace adoption_detail

void adoption::learn(const cluster::state& s) {
  const auto version = s.version_of(cluster::configuration_key{});
  if (parts_ && version_ == version) return;
  const auto& c = s.config().value;
  version_ = version;
  parts_.emplace(s.model(), scheduler::configuration_parts::orders::separate);
  by_name_.resize(c.resources.size());
  std::iota(by_name_.begin(), by_name_.end(), std::size_t{0});
  std::ranges::sort(by_name_, {}, [&](std::size_t i) -> const resource_name& { return c.resources[i].name; });
}

std::set<resource_name> adoption::awaiting(const cluster::state& s, const std::vector<resource_name>& among,
                                           const std::set<resource_name>& found_late) {
  std::set<resource_name> out;
  if (found_late.empty() && s.all<cluster::inventory_key>().empty()) return out;
  const auto& resources = s.config().value.resources;
  const auto awaits_roles = [&](const config::resource& r) { return adoption_detail::awaits_roles(s, r); };
  if (s.all<cluster::assignment_key>().size() == resources.size() && std::ranges::none_of(resources, awaits_roles))
    return out;
  learn(s);
  auto name_at = [&](std::size_t i) -> const resource_name& { return resources[i].name; };
  auto is_new = [&](const resource_name& r) { return s.find(cluster::assignment_key{r}) == nullptr; };
  auto is_unknown = [&](std::size_t i) {
    const auto& r = resources[i];
    if (awaits_roles(r)) return true;
    return r.target != config::role::stopped && is_new(r.name) &&
           (found_late.contains(r.name) || probing_node(s, r.name).has_value());
  };
  auto is_urgent = [&](std::size_t i) { return adoption_detail::needs_recovery(s, name_at(i)); };
  struct part_state {
    bool unknown = false;
    bool urgent = false;
  };
  std::map<std::size_t, part_state> examined;
  for (const auto& name : among) {
    const auto at = std::ranges::lower_bound(by_name_, name, {}, name_at);
    TROUPE_ASSERT(at != by_name_.end() && name_at(*at) == name, "the resource is configured");
    const auto [known, fresh] = examined.try_emplace(parts_->part_of(*at));
    auto& part = known->second;
    if (fresh) {
      const auto& members = parts_->members(known->first);
      part.unknown = std::ranges::any_of(members, is_unknown);
      part.urgent = part.unknown && std::ranges::any_of(members, is_urgent);
    }
    if (part.unknown && (!part.urgent || is_new(name))) out.insert(name);
  }
  return out;
}

std::set<resource_name> awaiting_adoption(const cluster::state& s) {
  if (s.all<cluster::inventory_key>().empty()) return {};
  std::vector<resource_name> all;
  for (const auto& r : s.config().value.resources) all.push_back(r.name);
  return adoption{}.awaiting(s, all, {});
}

} // namespace troupe::supervisor
