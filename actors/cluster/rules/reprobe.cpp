#include "actors/cluster/rules/reprobe.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/observed_roles.hpp"
#include "actors/cluster/rules/outdated_failures.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/start_probes.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

void request_probes(transaction& t, const node_name& node, std::vector<resource_name> resources) {
  if (resources.empty()) return;
  if (const auto* open = t.now().find(inventory_key{node}))
    resources.insert(resources.end(), open->value.pending.begin(), open->value.pending.end());
  put_inventory(t, node, member_of(t.now(), node)->boot, std::move(resources));
}

bool has_never_joined(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m != nullptr && m->session == session_id{};
}

bool is_unfenced_offline(const state& s, const node_name& node) {
  const auto& here = member_of(s, node)->here;
  return std::holds_alternative<never_seen>(here) || std::holds_alternative<lost>(here);
}

void await_offline_probes(transaction& t, const node_name& node, std::vector<resource_name> added) {
  const auto& s = t.now();
  TROUPE_ASSERT(is_unfenced_offline(s, node), "only an offline node's list of probes may be pruned");
  // A node stays lost after a watchdog proof, so a resource that relies on the watchdog would wait forever.
  if (s.find(lease_key{node}) != nullptr)
    std::erase_if(added, [&](const auto& r) {
      return definition_of(s, r, standing_of(s, r)->defined_at)->accepts.contains(config::proof_kind::watchdog);
    });
  // Removed resources are dropped, which bounds the list however long the node stays offline.
  if (const auto* open = s.find(inventory_key{node}))
    for (const auto& r : open->value.pending)
      if (standing_of(s, r) != nullptr) added.push_back(r);
  put_inventory(t, node, member_of(s, node)->boot, std::move(added));
}

void invalidate_planned_starts(transaction& t, const resource_name& resource) {
  assignment_key key{resource};
  const auto* found = t.now().find(key);
  if (found == nullptr) return;
  auto assigned = found->value;
  auto is_active = [&](const auto& p) { return may_be_active_on(t.now(), resource, p.node).active > 0; };
  if (std::ranges::all_of(assigned.places, is_active)) return;
  t.erase(key);
  t.put(key, std::move(assigned));
}

static bool may_have_changed_unseen(const state& s, const resource_name& resource, const node_name& node) {
  bool found = may_be_active_on(s, resource, node).active == 0;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    found = found || (key.node == node && may_be_unseen_primary(s, key, h));
  });
  return found;
}

void after_redefinitions(transaction& t, const std::vector<redefinition>& changes) {
  const auto& s = t.now();
  if (changes.empty()) return;
  std::set<resource_name> changed;
  for (const auto& change : changes) {
    if (!change.parameters_changed) continue;
    invalidate_planned_starts(t,
                              change.resource); // a start takes the parameters that are configured when it is applied
    expire_failures(t, change.resource);
    changed.insert(change.resource);
  }
  probe_changed(t, changed);
  // An unmanaged resource may have been moved by hand, like one in maintenance.
  for (const auto& node : s.config().value.nodes) {
    const auto* m = member_of(s, node.name);
    if (m == nullptr || node.witness || !(is_present(*m) || is_unfenced_offline(s, node.name))) continue;
    if (has_never_joined(s, node.name)) continue;
    std::vector<resource_name> resources;
    for (const auto& change : changes)
      if (change.becomes_managed && may_have_changed_unseen(s, change.resource, node.name))
        resources.push_back(change.resource);
    request_probes(t, node.name, std::move(resources));
  }
}

void reprobe_after_stop(transaction& t, const holder_key& stopped) {
  const auto& s = t.now();
  auto defined_at = s.find(stopped)->value.definition;
  const auto* configured = standing_of(s, stopped.resource);
  if (configured != nullptr && configured->defined_at == defined_at) return;
  std::vector<resource_name> resources;
  for (const auto& [key, entry] : s.all<holder_key>()) {
    const auto& h = entry.value;
    if (!h.found || h.open || h.definition <= defined_at || key.boot != stopped.boot || key.node != stopped.node)
      continue;
    if (const auto* up = std::get_if<running>(&h.now); up != nullptr && up->healthy) resources.push_back(key.resource);
  }
  request_probes(t, stopped.node, std::move(resources));
}

} // namespace troupe::cluster::rules
