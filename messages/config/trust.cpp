#include "messages/config/trust.hpp"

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

void add_dependents(const cluster& c, names& banned) {
  const auto is_banned = [&](const auto& name) { return banned.contains(name.text); };
  for (std::size_t before = 0; before != banned.size();) {
    before = banned.size();
    for (const auto& g : c.groups) {
      if (!is_banned(g.name) && (g.numbered || std::ranges::none_of(g.members, is_banned))) continue;
      banned.insert(g.name.text);
      for (const auto& member : g.members) banned.insert(member.text);
    }
    for (const auto& rule : c.colocations) {
      const bool same_node = rule.weight == score::infinity() && rule.by.empty();
      const bool in_any_role = rule.what_role.value_or(role::started) == role::started;
      if (same_node && in_any_role && banned.contains(rule.with)) banned.insert(rule.what);
    }
  }
}

names banned_on(const cluster& c, const node& n) {
  names banned;
  for (const auto& name : unassigned_on(c, n)) banned.insert(name.text);
  for (const auto& l : c.locations)
    if (bans(c, l, n)) banned.insert(l.what);
  for (const auto& guest : c.nodes)
    if (!n.runs_in.empty() && !guest.runs_in.empty()) banned.insert(guest.runs_in.text);
  add_dependents(c, banned);
  return banned;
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

std::set<resource_name> withheld_from(const cluster& c, const node& n) {
  if (!n.restricted || std::ranges::none_of(c.resources, trust_detail::uses_secret)) return {};
  const auto banned = trust_detail::banned_on(c, n);
  std::set<resource_name> out;
  for (const auto& r : c.resources)
    if (banned.contains(r.name.text) && trust_detail::uses_secret(r)) out.insert(r.name);
  return out;
}

entitlement::entitlement(const cluster& c, const node& n)
  : all_(!n.restricted && !n.witness) {
  if (all_ || n.witness) return;
  const auto withheld = withheld_from(c, n);
  for (const auto& r : c.resources)
    if (!withheld.contains(r.name)) names_.merge(secrets_in(r.params));
  // A node calls its storage fence devices to gain access for itself.
  for (const auto& d : c.devices)
    if (shuts_out(d) && std::ranges::binary_search(d.targets, n.name)) names_.merge(secrets_in(d.params));
}

} // namespace troupe::config
