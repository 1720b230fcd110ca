#include "actors/cluster/outages/scope.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

scope scope_of(const transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto* report = std::get_if<command::report>(&c.what);
  scope out{.wishes_changed = std::holds_alternative<command::level_set>(c.what)};
  std::set<node_name> nodes;
  bool maintenance_changed = false;
  for (const auto& key : t.touched()) {
    if (const auto* held = std::get_if<holder_key>(&key)) out.resources[held->resource].insert(*held);
    if (const auto* m = std::get_if<member_key>(&key); m != nullptr && report == nullptr) nodes.insert(m->node);
    const auto* request = std::get_if<directive_key>(&key);
    if (std::holds_alternative<configuration_key>(key) || std::holds_alternative<ticket_key>(key) ||
        (request != nullptr && request->kind == command::directive_kind::target_role))
      out.wishes_changed = true;
    maintenance_changed |= request != nullptr && request->kind == command::directive_kind::maintenance;
  }
  // A track that has failed during maintenance is no longer planned, and no new result says so.
  if ((maintenance_changed || out.wishes_changed) && s.has(feature::outage_ranges))
    for (const auto& [key, held] : s.all<holder_key>())
      if (is_address(s, key.resource) && is_in_outage(s, key.resource)) out.resources[key.resource].insert(key);
  if (const auto* served = served_in(c.what)) {
    nodes.insert(served->holder);
    for (const auto& each : served->addresses) out.resources.try_emplace(each.resource);
  }
  std::vector<resource_name> companions;
  for (const auto& [resource, holders] : out.resources)
    std::ranges::move(companions_of(s, resource), std::back_inserter(companions));
  for (const auto& each : companions) out.resources.try_emplace(each);
  if (!nodes.empty())
    for (const auto& [key, held] : s.all<holder_key>())
      if (nodes.contains(key.node)) out.resources[key.resource].insert(key);
  if (report != nullptr) // a probe or monitor that confirms an instance changes no holder
    for (const auto& item : report->items) {
      const auto* p = std::get_if<command::probed>(&item);
      if (p != nullptr && (p->found != command::finding::not_held || p->call.served_until != stamp{}))
        out.resources.try_emplace(p->resource);
      if (const auto* m = std::get_if<command::monitored>(&item)) out.resources.try_emplace(m->resource);
    }
  if (!out.wishes_changed) return out;
  for (const auto& [name, configured] : s.config().resources) out.resources.try_emplace(name);
  for (const auto& [key, known] : s.all<availability_key>()) out.resources.try_emplace(key.resource);
  return out;
}

} // namespace troupe::cluster::outage_rules
