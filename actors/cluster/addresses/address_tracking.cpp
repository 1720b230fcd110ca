#include "actors/cluster/addresses/address_tracking.hpp"

#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace tracking_detail {

// The kernel uses these ids, so the hashed fields are frozen with the level.
address::condition_id hash_of(const std::vector<std::string>& fields) {
  digest sum{};
  for (const auto& field : fields) sum = digest_of({sum, view_of(field)});
  return address::condition_id{get_le<std::uint64_t>(sum, 0)};
}

// `weight`, `required` and `nodes` are left out, because they do not affect the result.
address::condition_id id_of(const config::track& t) {
  if (!t.interface.empty()) return hash_of({"interface", t.interface});
  std::vector<std::string> fields{"check", t.http, t.tcp};
  for (const auto span : {t.interval, t.timeout}) fields.push_back(std::to_string(span.count()));
  for (const auto count : {t.fall, t.rise}) fields.push_back(std::to_string(count));
  fields.insert(fields.end(), t.command.begin(), t.command.end());
  if (!t.user.empty()) fields.insert(fields.begin(), {"user", t.user});
  return hash_of(fields);
}

address_condition link_of(const config::virtual_ip& ip, bool foreign) {
  return {hash_of({foreign ? "foreign link" : "link", config::to_text(ip), ip.interface}), ip, {}, foreign};
}

std::string parameter(const config::resource& r, const char* name) {
  const auto found = r.params.find(name);
  return found != r.params.end() ? found->second : std::string{};
}

// The monitors of these agents succeed while the interface has no carrier.
std::optional<config::virtual_ip> foreign_ip(const config::resource& r) {
  const auto& type = r.agent.type;
  if (r.agent.standard != "ocf" || (type != "IPaddr2" && type != "IPaddr" && type != "IPv6addr")) return std::nullopt;
  const auto text = parameter(r, type == "IPv6addr" ? "ipv6addr" : "ip");
  auto ip = config::parse_virtual_ip(text + "/" + parameter(r, "cidr_netmask"));
  if (!ip) ip = config::parse_virtual_ip(text); // the netmask is dotted, or the agent derives it
  if (!ip) return std::nullopt;
  const auto nic = parameter(r, "nic");
  ip->interface = nic.substr(0, nic.find(':')); // without a label
  if (ip->interface.size() > config::max_interface_name) return std::nullopt;
  return *ip;
}

std::set<resource_name> never_allowed_on(const config::cluster& c, const config::node& n) {
  auto out = config::unassigned_on(c, n);
  out.merge(config::withheld_from(c, n));
  for (const auto& l : c.locations)
    if (l.node == n.name && l.weight.must_not() && !l.promoted && l.score_of.empty()) out.emplace(l.what);
  for (const auto& g : c.groups)
    if (out.contains(resource_name{g.name.text})) out.insert(g.members.begin(), g.members.end());
  return out;
}

} // namespace tracking_detail

std::vector<address_condition> conditions_of(const config::resource& r) {
  if (const auto ip = tracking_detail::foreign_ip(r)) return {tracking_detail::link_of(*ip, true)};
  if (!config::is_address(r)) return {};
  std::vector<address_condition> out;
  if (const auto ip = config::virtual_ip_of(r)) out.push_back(tracking_detail::link_of(*ip, false));
  for (const auto& t : r.tracks) out.push_back({tracking_detail::id_of(t), std::nullopt, t});
  return out;
}

std::vector<const config::resource*> tracked_resources(const config::cluster& c) {
  std::vector<const config::resource*> out;
  std::size_t own = 0, foreign = 0;
  for (const auto& r : c.resources)
    if (config::is_address(r) ? ++own <= config::max_virtual_ips
                              : tracking_detail::foreign_ip(r) && ++foreign <= address::max_foreign_ips)
      out.push_back(&r);
  return out;
}

std::vector<const config::resource*> tracked_on(const config::cluster& c, const node_name& node) {
  const auto n = std::ranges::find(c.nodes, node, &config::node::name);
  if (n == c.nodes.end() || n->witness) return {};
  auto out = tracked_resources(c);
  if (out.empty()) return out;
  const auto excluded = tracking_detail::never_allowed_on(c, *n);
  std::erase_if(out, [&](const config::resource* r) { return excluded.contains(r->name); });
  return out;
}

const address::condition_result* result_of(const state& s, const node_name& node, address::condition_id id) {
  const auto* record = s.find(tracking_key{node});
  if (record == nullptr) return nullptr;
  const auto& all = record->value.conditions;
  const auto found = std::ranges::lower_bound(all, id, {}, &address::condition_result::id);
  return found != all.end() && found->id == id ? &*found : nullptr;
}

bool is_unfit(const state& s, const resource_name& resource, const node_name& node) {
  const auto* configured = s.find(tracking_key{node}) != nullptr ? standing_of(s, resource) : nullptr;
  const auto* defined = configured != nullptr ? definition_of(s, resource, configured->defined_at) : nullptr;
  return defined != nullptr && std::ranges::any_of(conditions_of(*defined), [&](const address_condition& c) {
           const auto* found = result_of(s, node, c.id);
           if (c.link && reach_of(s, c.id, node).is == reach::cut_off) return true;
           return c.applies_to(node) && c.track.weight == 0 && found != nullptr && address::has_failed(found->is);
         });
}

} // namespace troupe::cluster
