#include "actors/address/hook_subjects.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::address {

namespace hook_subject_detail {

std::vector<config::hook> hooks_on(const config::resource& r, const node_name& node) {
  std::vector<config::hook> out;
  std::ranges::copy_if(r.hooks, std::back_inserter(out),
                       [&](const config::hook& h) { return h.nodes.empty() || std::ranges::count(h.nodes, node) > 0; });
  return out;
}

std::set<resource_name> stopped_resources(const cluster::state& s) {
  std::set<resource_name> stopped;
  for (const auto& r : s.config().value.resources)
    if (!cluster::is_to_run(s, r.name)) stopped.insert(r.name);
  return config::with_dependents(s.model(), std::move(stopped),
                                 {.order = &config::resolved_order::is_mandatory,
                                  .colocation = [](const config::colocation& k) { return k.weight.must(); },
                                  .alternatives = false});
}

std::map<resource_name, std::vector<condition_id>> conditions_on(const config::cluster& c, const node_name& node) {
  std::map<resource_name, std::vector<condition_id>> out;
  for (const auto* r : cluster::tracked_on(c, node))
    for (const auto& each : cluster::conditions_of(*r))
      if (each.applies_to(node) && (each.link || each.track.required)) out[r->name].push_back(each.id);
  return out;
}

} // namespace hook_subject_detail

bool has_hooks(const config::cluster& c, const node_name& node) {
  return !config::is_witness(c, node) && std::ranges::any_of(c.resources, [&](const config::resource& r) {
    return !hook_subject_detail::hooks_on(r, node).empty();
  });
}

std::map<resource_name, hook_subject> hook_subjects(const cluster::state& s, const node_name& node) {
  namespace detail = hook_subject_detail;
  const auto& c = s.config().value;
  const auto stopped = detail::stopped_resources(s);
  auto conditions = detail::conditions_on(c, node);
  std::map<resource_name, hook_subject> out;
  for (const auto& r : c.resources)
    if (config::is_address(r))
      out[r.name] = {.hooks = detail::hooks_on(r, node),
                     .ip = config::virtual_ip_of(r).value_or(config::virtual_ip{}).ip,
                     .is_wanted = !stopped.contains(r.name)};
  for (auto& [name, subject] : out) {
    const auto group = cluster::group_of(s, name);
    for (const auto& member : s.model().members(group.empty() ? name.text : group)) {
      if (!out.contains(member) || stopped.contains(member)) continue;
      subject.members.push_back(member);
      std::ranges::copy(conditions[member], std::back_inserter(subject.conditions));
    }
  }
  return out;
}

bool changes_hook_subjects(const cluster::delta& d) {
  return std::ranges::any_of(d.changes, [](const cluster::change& c) {
    return std::holds_alternative<cluster::row_change<cluster::configuration_key>>(c) ||
           std::holds_alternative<cluster::row_change<cluster::directive_key>>(c);
  });
}

void read_progress(hook_subject& subject, const cluster::state& s, const resource_name& name, const node_name& node,
                   const boot_id& boot) {
  const auto* self = cluster::member_of(s, node);
  const bool knows_boot = self != nullptr && self->boot_mark == boot;
  const auto* held = knows_boot ? s.find(cluster::holder_key{name, 0, node, self->boot}) : nullptr;
  subject.is_left_alone = cluster::left_alone(s, name, node, cluster::group_of(s, name));
  subject.awaits_probe = knows_boot && cluster::not_inventoried(s, name, node);
  const auto* lease = knows_boot ? s.find(cluster::address_lease_key{node}) : nullptr;
  subject.awaits_gate = lease != nullptr && std::ranges::any_of(lease->value.addresses, [&](const held_address& a) {
                          return a.how == protection::unguarded && std::ranges::count(subject.members, a.resource) > 0;
                        });
  subject.is_held = held != nullptr;
  subject.was_found = held != nullptr && held->value.found;
}

} // namespace troupe::address
