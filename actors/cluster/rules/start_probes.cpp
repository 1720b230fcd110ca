#include "actors/cluster/rules/start_probes.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace start_probes {

bool has_place(const state& s, const resource_name& resource) {
  const auto* assigned = s.find(assignment_key{resource});
  return assigned != nullptr && !assigned->value.places.empty();
}

bool is_about_to_start(const state& s, const resource_name& resource) {
  return has_place(s, resource) && !is_held(s, resource);
}

// For a resource without a place. False if it is new, and so has just been probed, or if it is failing over.
bool may_have_started_unseen(const state& s, const resource_name& resource) {
  const auto last_request = std::max(s.constitution().last_change.at, s.version_of(cleanup_key{}));
  const auto* assigned = s.find(assignment_key{resource});
  if (assigned == nullptr) return last_request > standing_of(s, resource)->defined_at;
  return last_request > assigned->version || s.now() > assigned->value.unplaced_at + longest_failover_gap;
}

// An address is left out: its start asks the network whether another machine answers for it.
void probe_on_online_nodes(transaction& t, std::set<resource_name> resources) {
  const auto& s = t.now();
  std::erase_if(resources, [&](const resource_name& r) { return is_address(s, r); });
  if (resources.empty()) return;
  for (const auto& r : resources) invalidate_planned_starts(t, r);
  for (const auto& node : s.config().value.nodes) {
    if (node.witness || !acting_session(s, node.name) || !member_of(s, node.name)->host.launch_error.empty()) continue;
    std::vector<resource_name> unknown;
    for (const auto& r : resources)
      if (may_be_active_on(s, r, node.name).active == 0) unknown.push_back(r);
    request_probes(t, node.name, std::move(unknown));
  }
}

// A resource keeps its place while it waits for one that is ordered before it, however long that takes.
void probe_with_dependents(transaction& t, std::set<resource_name> resources) {
  const auto& s = t.now();
  std::erase_if(resources, [&](const resource_name& r) { return !is_about_to_start(s, r); });
  if (resources.empty()) return;
  resources = config::with_dependents(s.model(), std::move(resources),
                                      {.order = [](const config::resolved_order& o) { return o.is_mandatory(); }});
  std::erase_if(resources, [&](const resource_name& r) { return !is_about_to_start(s, r); });
  probe_on_online_nodes(t, std::move(resources));
}

} // namespace start_probes

void assign(transaction& t, const std::vector<command::assignment>& items) {
  const auto& s = t.now();
  const bool probes = s.has(feature::start_probes);
  std::set<resource_name> unseen;
  for (const auto& [resource, places, why, replaces] : items) {
    const bool had_place = start_probes::has_place(s, resource);
    if (probes && !had_place && start_probes::may_have_started_unseen(s, resource)) unseen.insert(resource);
    t.put(assignment_key{resource}, {places, probes && had_place && places.empty() ? s.now() : stamp{}, why});
  }
  start_probes::probe_with_dependents(t, std::move(unseen));
}

void probe_before_retry(transaction& t, const resource_name& resource) {
  if (!t.now().has(feature::start_probes)) return;
  std::set<resource_name> named;
  for (const auto& [name, configured] : t.now().config().resources)
    if (resource.empty() || name == resource) named.insert(name);
  start_probes::probe_with_dependents(t, std::move(named));
}

void probe_changed(transaction& t, const std::set<resource_name>& changed) {
  if (!t.now().has(feature::start_probes)) return;
  auto placed = changed;
  std::erase_if(placed, [&](const resource_name& r) { return !start_probes::has_place(t.now(), r); });
  start_probes::probe_on_online_nodes(t, std::move(placed));
}

void reconsider_place(transaction& t, const holder_key& found) {
  const auto& s = t.now();
  const assignment_key key{found.resource};
  if (!s.has(feature::start_probes) || !start_probes::has_place(s, found.resource) || is_held_elsewhere(s, found))
    return;
  const bool is_first_probe = s.version_of(key).value < member_of(s, found.node)->session.value; // after a join
  const bool is_assigned = std::ranges::count(s.find(key)->value.places, found.node, &command::placement::node) > 0;
  if (!is_first_probe && !is_assigned && std::holds_alternative<running>(s.find(found)->value.now)) t.erase(key);
}

} // namespace troupe::cluster::rules
