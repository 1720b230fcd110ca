#include "messages/capnp_guard.hpp"
#include "messages/config/condition.hpp"
#include "messages/config/ticket.hpp"
#include "messages/migrate/config_more.hpp"
#include "messages/migrate/level_8.hpp"

#include <algorithm>
#include <level_8_config.capnp.h>

namespace troupe::config::level_8 {

namespace decoding {

namespace schema = wire::level_8_config;

constexpr std::size_t max_host = 45;   // INET6_ADDRSTRLEN less its NUL
constexpr unsigned on_fail_shift = 12; // in a monitor's tolerateFailures

// An alert among the fence devices; see the schema.
constexpr const char *wire_alert = "alert", *wire_alert_target = "!alert";
// And who may change what, in the same way.
constexpr const char *wire_access = "access", *wire_access_target = "!access";
// And what the cluster has no field for.
constexpr const char *wire_more = "more", *wire_more_target = "!more";
constexpr const char* storage_mark = "=proves"; // a parameter of a device that fences storage
constexpr char between_choices = '|', before_attribute = '?', numbered_mark = ':'; // which no name has
constexpr char between_names = ':'; // which no name of a user or group has (passwd(5))

std::string name_from(capnp::Text::Reader text) {
  auto name = text_from(text, max_name, "name");
  if (name.empty()) throw malformed{"a name is empty"};
  return name;
}

// Names with `between` between them.
std::vector<std::string> names_from(capnp::Text::Reader text, char between, std::size_t most) {
  auto all = text_from(text, most * (max_name + 1) - 1, "name");
  std::vector<std::string> names;
  for (std::size_t at = 0; at <= all.size(); at += names.back().size() + 1) {
    names.push_back(all.substr(at, all.find(between, at) - at));
    if (names.back().empty()) throw malformed{"a name is empty"};
    if (names.back().size() > max_name || names.size() > most) throw malformed{"a name is too long"};
  }
  return names;
}

duration positive(std::int64_t nanoseconds, const char* what) {
  if (nanoseconds <= 0) throw malformed{std::string(what) + " is not positive"};
  return duration{nanoseconds};
}

std::uint32_t at_most(std::uint32_t n, std::uint32_t max, const char* what) {
  if (n > max) throw malformed{std::string(what) + " " + std::to_string(n) + ", at most " + std::to_string(max)};
  return n;
}

score score_from(std::int32_t value) {
  if (value > score::limit || value < -score::limit) throw malformed{"score " + std::to_string(value)};
  return score{value};
}

role role_from(schema::Role r) {
  return enum_from(r, role::promoted, "role");
}

// Every element of a list through `each`; the list's length is checked before anything is made of it.
template <class List, class Each>
auto list_from(List list, std::size_t max, const char* what, Each each) {
  at_most(list.size(), static_cast<std::uint32_t>(max), what);
  std::vector<decltype(each(list[0]))> out;
  out.reserve(list.size());
  for (auto item : list) out.push_back(each(item));
  return out;
}

template <class T>
void check_sorted(const std::vector<T>& items, const char* what) {
  auto at = std::adjacent_find(items.begin(), items.end(), [](const T& a, const T& b) { return !(a.name < b.name); });
  if (at != items.end()) throw malformed{std::string(what) + " out of order: '" + at->name.text + "'"};
}

parameters pairs_from(capnp::List<schema::Pair>::Reader pairs, std::size_t max, const char* what) {
  at_most(pairs.size(), static_cast<std::uint32_t>(max), what);
  parameters out;
  for (auto p : pairs) {
    auto name = name_from(p.getName());
    if (!out.empty() && name <= out.rbegin()->first)
      throw malformed{std::string(what) + " out of order: '" + name + "'"};
    out.emplace_hint(out.end(), std::move(name), text_from(p.getValue(), max_text, "value"));
  }
  return out;
}

address address_from(schema::Address::Reader a) {
  address out{text_from(a.getHost(), max_host, "host"), a.getPort()};
  if (out.host.empty() || out.port == 0) throw malformed{"an address is empty"};
  return out;
}

std::optional<bool> voter_from(schema::Vote v) {
  switch (v) {
  case schema::Vote::AUTOMATIC:
  case schema::Vote::LIGHT:
  case schema::Vote::WITNESS: return std::nullopt;
  case schema::Vote::NO: return false;
  case schema::Vote::YES: return true;
  }
  throw malformed{"unknown vote " + std::to_string(static_cast<unsigned>(v))};
}

node node_from(schema::Node::Reader n) {
  node out;
  out.name = node_name(name_from(n.getName()));
  out.key.bytes = bytes_from<32>(n.getKey(), "key");
  out.addresses = list_from(n.getAddresses(), max_addresses, "addresses", address_from);
  out.voter = voter_from(n.getVote());
  out.witness = n.getVote() == schema::Vote::WITNESS;
  out.light = n.getVote() == schema::Vote::LIGHT;
  out.attributes = take_more(pairs_from(n.getAttributes(), max_attributes + max_more, "attributes"), out);
  return out;
}

consequence consequence_from(unsigned n) {
  return static_cast<consequence>(at_most(n, static_cast<unsigned>(consequence::demote), "consequence"));
}

monitor monitor_from(schema::Monitor::Reader m) {
  monitor out;
  out.interval = positive(m.getInterval(), "interval");
  out.timeout = positive(m.getTimeout(), "timeout");
  auto only_in = m.getOnlyIn();
  if (only_in.isRole())
    out.only_in = role_from(only_in.getRole());
  else if (!only_in.isAnyRole())
    throw malformed{"unknown condition of a monitor"};
  unsigned failures = m.getTolerateFailures(), on_fail = failures >> on_fail_shift;
  out.tolerate_failures = at_most(failures & ((1U << on_fail_shift) - 1), max_failures, "tolerated failures");
  out.on_fail = consequence_from(on_fail);
  out.depth = m.getDepth();
  if (m.getTimeouts() > 0) out.tolerate_timeouts = at_most(m.getTimeouts() - 1U, max_timeouts, "tolerated time-outs");
  return out;
}

clone_options clone_from(schema::Clone::Reader c) {
  clone_options out;
  if (auto max = at_most(c.getMax(), max_instances, "instances"); max > 0) out.max = max;
  out.node_max = at_most(c.getNodeMax(), max_instances, "instances on a node");
  out.interleave = c.getInterleave();
  out.ordered = c.getOrdered();
  out.notify = c.getNotify();
  return out;
}

promotable_options promotable_from(schema::Resource::Reader r) {
  auto p = r.getPromotable();
  promotable_options out{at_most(p.getMax(), max_instances, "promoted instances"),
                         at_most(p.getNodeMax(), max_instances, "promoted instances on a node"),
                         {}};
  if (r.getHasPromotionScore()) out.score = score_from(r.getPromotionScore()).value();
  return out;
}

std::set<proof_kind> accepts_from(capnp::List<schema::ProofKind>::Reader kinds) {
  at_most(kinds.size(), static_cast<std::uint32_t>(proof_kind::assumed) + 1, "accepted proofs");
  std::set<proof_kind> out;
  for (auto k : kinds)
    if (!out.insert(enum_from(k, proof_kind::assumed, "proof")).second) throw malformed{"a proof accepted twice"};
  return out;
}

void read_timeouts(resource& out, schema::Resource::Reader r) {
  out.start_timeout = positive(r.getStartTimeout(), "start timeout");
  out.stop_timeout = positive(r.getStopTimeout(), "stop timeout");
  out.promote_timeout = positive(r.getPromoteTimeout(), "promote timeout");
  out.demote_timeout = positive(r.getDemoteTimeout(), "demote timeout");
  if (r.getFailureTimeout() != 0) out.failure_timeout = positive(r.getFailureTimeout(), "failure timeout");
}

resource resource_from(schema::Resource::Reader r) {
  resource out;
  out.name = resource_name(name_from(r.getName()));
  out.agent = {name_from(r.getStandard()), text_from(r.getProvider(), max_name, "provider"), name_from(r.getType())};
  if (r.hasPromotable()) out.promotable = promotable_from(r);
  out.params = take_more(pairs_from(r.getParams(), max_parameters + max_more, "parameters"), out);
  read_timeouts(out, r);
  out.monitors = list_from(r.getMonitors(), max_monitors, "monitors", monitor_from);
  if (r.hasClone()) out.clone = clone_from(r.getClone());
  out.target = role_from(r.getTarget());
  out.managed = r.getManaged();
  out.priority = score_from(r.getPriority()).value();
  auto stickiness = r.getStickiness();
  if (stickiness.isOwn())
    out.stickiness = score_from(stickiness.getOwn());
  else if (!stickiness.isOfCluster())
    throw malformed{"unknown stickiness"};
  out.failure_threshold = at_most(r.getFailureThreshold(), max_failures, "failure threshold");
  out.accepts = accepts_from(r.getAccepts());
  for (auto a : {action::start, action::stop, action::promote, action::demote})
    if (auto then = consequence_from(r.getOnFail() >> 3 * static_cast<unsigned>(a) & 7U); then != consequence::usual)
      out.on_fail.emplace(a, then);
  out.migrate = std::chrono::minutes{
      at_most(r.getMigrate(), static_cast<std::uint32_t>(longest_migration.count()), "minutes of a migration")};
  return out;
}

group group_from(schema::Group::Reader g) {
  group out;
  out.name = group_name(name_from(g.getName()));
  out.numbered = out.name.text.size() > 1 && out.name.text.ends_with(numbered_mark);
  if (out.numbered) out.name.text.pop_back();
  out.members = list_from(g.getMembers(), max_resources, "members", [](auto m) { return resource_name(name_from(m)); });
  if (g.hasClone()) out.clone = clone_from(g.getClone());
  return out;
}

location location_from(schema::Location::Reader l) {
  location out{name_from(l.getWhat()), {}, score_from(l.getWeight())};
  out.promoted = l.getPromoted();
  out.look = !l.getUnsought();
  auto node = text_from(l.getNode(), max_condition + max_name + 2, "node");
  if (!node.starts_with('?')) {
    out.node = node_name(name_from(l.getNode()));
    return out;
  }
  auto middle = node.find('?', 1);
  if (middle == std::string::npos) throw malformed{"a location without a condition"};
  out.score_of = node.substr(1, middle - 1);
  out.where = node.substr(middle + 1);
  return out;
}

template <class Union>
std::optional<role> optional_role(Union u) {
  if (u.isRole()) return enum_from(u.getRole(), role::unpromoted, "role");
  if (!u.isAny()) throw malformed{"unknown condition of a colocation"};
  return std::nullopt;
}

colocation colocation_from(schema::Colocation::Reader c) {
  auto what = names_from(c.getWhat(), before_attribute, 2);
  colocation out{what.front(), optional_role(c.getWhatRole()), name_from(c.getWith()), optional_role(c.getWithRole()),
                 score_from(c.getWeight())};
  if (what.size() > 1) out.by = what.back();
  if (c.getHasInfluence()) out.influence = c.getInfluence();
  return out;
}

order order_from(schema::Order::Reader o) {
  auto first = names_from(o.getFirst(), between_choices, max_choices);
  return {first.front(),
          enum_from(o.getFirstAction(), action::demote, "action"),
          name_from(o.getThen()),
          enum_from(o.getThenAction(), action::demote, "action"),
          enum_from(o.getKind(), order_kind::serial, "kind of order"),
          o.getSymmetrical(),
          {first.begin() + 1, first.end()},
          at_most(o.getAtLeast(), max_instances, "instances that are needed")};
}

fence_device device_from(schema::FenceDevice::Reader d) {
  fence_device out;
  out.name = device_name(name_from(d.getName()));
  out.agent = name_from(d.getAgent());
  out.targets = list_from(d.getTargets(), max_nodes, "targets", [](auto n) { return node_name(name_from(n)); });
  for (auto& [n, plug] : pairs_from(d.getPlugs(), max_nodes, "plugs")) out.plugs.emplace(node_name(n), plug);
  out.params = pairs_from(d.getParams(), max_parameters, "parameters");
  if (out.params.erase(storage_mark) > 0) out.proves = proof_kind::storage;
  out.reboot = d.getReboot();
  out.level = at_most(d.getLevel(), max_fence_level, "level");
  out.retries = at_most(d.getRetries(), max_fence_retries, "retries");
  out.timeout = positive(d.getTimeout(), "timeout");
  out.budget = positive(d.getBudget(), "budget");
  return out;
}

bool is_called(schema::FenceDevice::Reader d, const char* agent, const char* target) {
  return d.getAgent() == agent && d.getTargets().size() == 1 && d.getTargets()[0] == target;
}

std::vector<std::string> granted_from(const std::string& text) {
  std::vector<std::string> names;
  for (std::size_t at = 0; at <= text.size();) {
    auto end = std::min(text.find(between_names, at), text.size());
    names.push_back(text.substr(at, end - at));
    if (names.back().empty() || names.back().size() > max_user_name + 1) throw malformed{"a user without a name"};
    at = end + 1;
  }
  at_most(static_cast<std::uint32_t>(names.size()), max_granted, "users of a right");
  if (std::ranges::adjacent_find(names, std::ranges::greater_equal{}) != names.end())
    throw malformed{"the users of a right are not sorted"};
  return names;
}

access_rights access_from(schema::FenceDevice::Reader d) {
  access_rights out;
  auto who = pairs_from(d.getParams(), static_cast<std::size_t>(right::attributes) + 1, "rights");
  for (std::uint8_t i = 0; i <= static_cast<std::uint8_t>(right::attributes); ++i)
    if (auto found = who.find(std::string(name_of(right{i}))); found != who.end())
      out.emplace(right{i}, granted_from(found->second));
  if (out.size() != who.size() || out.empty()) throw malformed{"a right that nobody knows"};
  return out;
}

alert alert_from(schema::FenceDevice::Reader d) {
  alert out;
  auto what = pairs_from(d.getPlugs(), max_recipients + 8, "parts of an alert");
  out.name = alert_name(what["name"]);
  if (out.name.text.empty() || out.name.text.size() > max_name) throw malformed{"an alert without a name"};
  out.program = what["program"];
  out.url = what["url"];
  out.timestamp_format = what["timestamp-format"];
  for (auto e : {alert_event::node, alert_event::fencing, alert_event::resource, alert_event::attribute})
    if (what.contains("event-" + std::string(name_of(e)))) out.events.insert(e);
  for (const auto& [name, value] : what)
    if (name.starts_with("recipient-")) out.recipients.push_back(value);
  out.params = pairs_from(d.getParams(), max_parameters, "parameters");
  out.timeout = positive(d.getTimeout(), "timeout");
  return out;
}

void read_policies(cluster& out, schema::Cluster::Reader c) {
  out.name = name_from(c.getName());
  out.tolerate = positive(c.getTolerate(), "tolerate");
  out.restart_grace = positive(c.getRestartGrace(), "restart grace");
  out.boot_grace = positive(c.getBootGrace(), "boot grace");
  out.late_margin = positive(c.getLateMargin(), "late margin");
  out.no_quorum = enum_from(c.getNoQuorum(), no_quorum_policy::freeze, "no-quorum policy");
  out.mass_loss = enum_from(c.getMassLoss(), mass_loss_policy::fence, "mass-loss policy");
  out.fencing = enum_from(c.getFencing(), fencing_policy::off, "fencing policy");
  out.stickiness = score_from(c.getStickiness());
}

cluster cluster_from(schema::Cluster::Reader c) {
  cluster out;
  read_policies(out, c);
  out.nodes = list_from(c.getNodes(), max_nodes, "nodes", node_from);
  out.resources = list_from(c.getResources(), max_resources, "resources", resource_from);
  out.groups = list_from(c.getGroups(), max_groups, "groups", group_from);
  out.locations = list_from(c.getLocations(), max_constraints, "locations", location_from);
  convert_ticket_locations(out);
  out.colocations = list_from(c.getColocations(), max_constraints, "colocations", colocation_from);
  convert_ticket_locations(out);
  out.orders = list_from(c.getOrders(), max_constraints, "orders", order_from);
  at_most(c.getDevices().size(), max_devices + max_alerts + 2, "devices and alerts");
  for (auto d : c.getDevices())
    if (is_called(d, wire_alert, wire_alert_target))
      out.alerts.push_back(alert_from(d));
    else if (is_called(d, wire_access, wire_access_target))
      out.access = access_from(d);
    else if (is_called(d, wire_more, wire_more_target))
      take_more(pairs_from(d.getParams(), max_more, "settings"), out);
    else
      out.devices.push_back(device_from(d));
  at_most(static_cast<std::uint32_t>(out.devices.size()), max_devices, "devices");
  at_most(static_cast<std::uint32_t>(out.alerts.size()), max_alerts, "alerts");
  check_sorted(out.nodes, "nodes");
  check_sorted(out.resources, "resources");
  check_sorted(out.groups, "groups");
  check_sorted(out.devices, "devices");
  check_sorted(out.alerts, "alerts");
  return out;
}

} // namespace decoding

cluster cluster_from(capnp::AnyStruct::Reader r) {
  return decoding::cluster_from(r.as<wire::level_8_config::Cluster>());
}

resource resource_from(capnp::AnyStruct::Reader r) {
  return decoding::resource_from(r.as<wire::level_8_config::Resource>());
}

} // namespace troupe::config::level_8
