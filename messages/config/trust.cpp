#include "messages/config/trust.hpp"

#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::config {

namespace trust_detail {

using names = std::set<std::string>; // of resources and groups

bool uses_secret(const resource& r) {
  return std::ranges::any_of(r.params, [](const auto& param) { return !secret_in(param.second).empty(); });
}

// A ban such as "not defined pingd" holds until the node itself sets an attribute. It counts, unless another location
// assigns the resource to the node.
bool bans(const cluster& c, const location& l, const node& n) {
  if (l.promoted) return false;
  const bool forbids = l.score_of.empty() ? l.weight.must_not() : !n.attributes.contains(l.score_of);
  if (!forbids || !applies_as_configured(l, n)) return false;
  if (!needs_run_time_attribute(l, n)) return true;
  return std::ranges::none_of(c.locations,
                              [&](const location& other) { return other.what == l.what && assigns(other, n); });
}

names banned_on(const cluster& c, const node& n) {
  names banned;
  for (const auto& name : unassigned_on(c, n)) banned.insert(name.text);
  for (const auto& l : c.locations)
    if (bans(c, l, n)) banned.insert(l.what);
  for (const auto& guest : c.nodes)
    if (!n.runs_in.empty() && !guest.runs_in.empty()) banned.insert(guest.runs_in.text);
  return banned;
}

bool shares_node(const colocation& rule) {
  return rule.weight.must() && rule.by.empty() && rule.what_role.value_or(role::started) == role::started;
}

} // namespace trust_detail

bool is_restricted(const cluster& c, const node_name& name) {
  return std::ranges::any_of(c.nodes, [&](const node& n) { return n.restricted && n.name == name; });
}

bool may_fence(const cluster& c, const node_name& name) {
  return !is_witness(c, name) && !is_light(c, name) && !is_restricted(c, name);
}

bool uses_device(const cluster& c, const node_name& name, const fence_device& d) {
  if (is_witness(c, name)) return false;
  if (d.proves == proof_kind::storage && std::ranges::binary_search(d.targets, name)) return true;
  return std::ranges::any_of(d.targets, [&](const auto& target) { return target != name; }) && !is_light(c, name) &&
         (d.agent == "sbd" || may_fence(c, name));
}

std::set<std::string> secrets_in(const parameters& params) {
  std::set<std::string> out;
  for (const auto& [name, value] : params)
    if (auto secret = secret_in(value); !secret.empty()) out.emplace(secret);
  return out;
}

std::set<std::string> secrets_in(const alert& a) {
  auto out = secrets_in(a.params);
  out.merge(secrets_in(parameters{{"url", a.url}, {"proxy", a.proxy}}));
  return out;
}

std::set<resource_name> withheld_from(const cluster& c, const node& n) {
  if (!n.restricted || std::ranges::none_of(c.resources, trust_detail::uses_secret)) return {};
  const model m(c);
  dependency_walk banned(dependency_walk::to_dependents,
                         {.colocation = trust_detail::shares_node, .instances = false, .whole_groups = true});
  std::set<resource_name> out;
  for (const auto& name : trust_detail::banned_on(c, n))
    for (const auto* r : banned.add(m.named(name)))
      if (trust_detail::uses_secret(*r->as_resource)) out.insert(r->as_resource->name);
  return out;
}

entitlement::entitlement(const cluster& c, const node& n)
  : all_(!n.restricted && !n.witness) {
  if (all_) return;
  if (!n.light) // it sends its own quorum alerts
    for (const auto& a : c.alerts) names_.merge(secrets_in(a));
  if (n.witness) return;
  const auto withheld = withheld_from(c, n);
  for (const auto& r : c.resources)
    if (!withheld.contains(r.name)) names_.merge(secrets_in(r.params));
  // A node calls its storage fence devices to gain access for itself.
  for (const auto& d : c.devices)
    if (shuts_out(d) && std::ranges::binary_search(d.targets, n.name)) names_.merge(secrets_in(d.params));
}

} // namespace troupe::config
