#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/clone_id.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace troupe::conf::validation {

static constexpr auto not_yet = "remove this key, which is not supported";

static void check_agent(subject& s, const key_path& at, const config::resource& r) {
  if (config::is_address(r)) return;
  if (r.agent.standard == config::builtin_standard)
    return s.error(at / "agent", "there is no built-in agent '" + r.agent.type + "'", "write \"troupe:address\"");
  const auto& standards = s.can.standards;
  if (r.agent.standard.empty() || std::find(standards.begin(), standards.end(), r.agent.standard) != standards.end())
    return;
  s.error(at / "agent", "agent class '" + r.agent.standard + "' is not supported",
          suggestion(r.agent.standard, standards, "use one of"));
}

// A unit, like an init script, takes nothing but its name.
static void check_unit(subject& s, const key_path& at, const config::resource& r) {
  bool unit = r.agent.standard == "systemd";
  if (!unit && r.agent.standard != "lsb") return;
  std::string it = unit ? "a systemd unit" : "an init script";
  if (unit && (r.agent.type.ends_with('@') || r.agent.type.find("@.") != std::string::npos))
    s.error(at / "agent", "a unit template cannot be started", "name an instance: \"systemd:vm@one\"");
  if (!r.params.empty())
    s.error(at / "params", it + " takes no parameters",
            unit ? "remove them; settings go into the unit's own files" : "remove them; settings go into /etc/default");
  if (r.promotable) s.error(at / "promotable", it + " cannot be promoted", "remove it");
  if (r.clone && r.clone->notify) s.error(at / "clone" / "notify", it + " does not support notifications", "remove it");
}

static void check_clone(subject& s, const key_path& at, const config::clone_options& clone) {
  if (clone.notify && !s.can.notify) s.error(at / "clone" / "notify", "notifications", not_yet);
  if (clone.node_max > 1 && !s.can.many_on_a_node)
    s.error(at / "clone" / "node-max", "only a numbered clone can have several instances on one node",
            "remove it, or set numbered = true in the clone of a resource");
}

// The monitors keep the synchronous set up to date, and tell the replicas of a new primary.
static void check_by_position(subject& s, const key_path& at, const config::resource& r) {
  const auto key = at / "promotable";
  if (r.promotable->max != 1) s.error(key / "max", "by-position chooses one primary", "remove it");
  if (r.promotable->score) s.error(key / "score", "by-position ignores promotion scores", "remove it");
  if (r.promotable->agent_elects)
    s.error(key / "agent-elects", "with by-position, the cluster chooses the primary", "remove it");
  for (const auto role : {config::role::promoted, config::role::started})
    if (std::ranges::none_of(r.monitors, [&](const config::monitor& m) { return m.only_in.value_or(role) == role; }))
      s.error(key / "by-position", "it needs a monitor for the role " + std::string(name_of(role)),
              "add monitor = { interval = \"2s\" }, which applies to both roles");
}

static void check_promotable(subject& s, const key_path& at, const config::resource& r) {
  if (r.promotable && r.promotable->by_position) check_by_position(s, at, r);
  if (r.promotable && !s.can.promotable) s.error(at / "promotable", "promotable resources", not_yet);
  if (r.promotable && r.promotable->node_max > 1 && !s.can.many_on_a_node)
    s.error(at / "promotable" / "node-max", "more than one promoted instance on a node", not_yet);
  if (r.promotable && r.clone && r.clone->max && r.promotable->max > *r.clone->max)
    s.error(at / "promotable" / "max", "more promoted instances than instances (" + std::to_string(*r.clone->max) + ")",
            "lower it, or raise clone.max");
  if (!r.promotable && r.target == config::role::promoted)
    s.error(at / "target", "only a promotable resource can be promoted", "write \"started\", or add promotable = {}");
}

// Its state goes from one node to another one: of several alike nobody could say which, and a group has one by one.
static void check_migration(subject& s, const key_path& at, const config::resource& r) {
  if (r.migrate.count() == 0) return;
  auto clones_it = [&](auto& g) { return g.clone && std::ranges::find(g.members, r.name) != g.members.end(); };
  if (r.agent.standard != "ocf") s.error(at / "migrate", "live migration needs an OCF agent", "remove it");
  if (r.clone || r.promotable || r.numbered || std::ranges::any_of(s.c.groups, clones_it))
    s.error(at / "migrate", "clones do not support live migration", "remove it");
}

static void check_monitors(subject& s, const key_path& at, const config::resource& r) {
  if (!r.monitored && !r.monitors.empty())
    s.error(at / "monitored", "the resource has a monitor", "remove `monitored = false`");
  if (r.monitored && r.monitors.empty())
    s.warning(at / "monitor", "no monitor is configured, so failures are not detected",
              "add monitor = { interval = \"10s\" }");
  std::set<std::pair<duration, std::optional<config::role>>> seen;
  for (std::size_t i = 0; i < r.monitors.size(); ++i) {
    const auto& m = r.monitors[i];
    auto key = r.monitors.size() == 1 ? at / "monitor" : (at / "monitor")[i];
    if (m.interval > duration::zero() && !seen.emplace(m.interval, m.only_in).second)
      s.error(key, "another monitor has the interval " + text_of(m.interval) + " too",
              "give each monitor a different interval or role");
    if (m.only_in == config::role::promoted && !r.promotable)
      s.error(key / "role", "only a promotable resource can be promoted", "remove it");
    if (m.on_fail == config::consequence::demote && m.only_in != config::role::promoted)
      s.error(key / "on-fail", "only a promoted instance can be demoted", "add role = \"promoted\", or remove it");
  }
}

static void check_proofs(subject& s, const key_path& at, const config::resource& r) {
  bool off = s.c.fencing == config::fencing_policy::off;
  if (r.accepts.contains(config::proof_kind::assumed) && !off)
    s.error(at / "accepts", "'assumed' is only allowed when fencing is off", "remove \"assumed\" from the list");
  if (r.accepts.contains(config::proof_kind::watchdog) && s.c.no_quorum == config::no_quorum_policy::freeze)
    s.error(at / "accepts",
            "with no-quorum = \"freeze\", a node without quorum keeps its resources, so its "
            "watchdog would reset it",
            "remove \"watchdog\", or write no-quorum = \"stop\"");
  if (off && !r.accepts.contains(config::proof_kind::assumed))
    s.warning(at / "accepts", "fencing is off and 'assumed' is not accepted, so a failover needs your confirmation",
              "add \"assumed\", or configure a device");
}

// Commands take either: an operator who means the node would get the service.
static void check_name(subject& s, const key_path& at, const std::string& name) {
  auto& nodes = s.c.nodes;
  if (std::any_of(nodes.begin(), nodes.end(), [&](auto& n) { return n.name.text == name; }))
    s.warning(at, "a node has the same name, and `troupe maintenance` and `troupe why` will not select the node",
              "rename it");
}

void check_resources(subject& s) {
  if (s.c.resources.size() > config::max_resources)
    s.error({"resource"}, std::to_string(s.c.resources.size()) + " resources, counting each numbered instance",
            "at most " + std::to_string(config::max_resources) + " are allowed");
  for (const auto& r : s.c.resources) {
    if (r.numbered && r.numbered->number > 0) continue; // the first one speaks for all
    key_path at{"resource", config::written_name(r)};
    check_name(s, at, r.name.text);
    if (r.numbered && r.agent.standard != "ocf")
      s.error(at / "clone" / "numbered", "a numbered clone needs an OCF agent", "remove it");
    if (r.numbered && r.promotable)
      s.error(at / "promotable", "a numbered clone cannot be promotable", "remove one of them");
    if (r.on_twice && !r.numbered && s.many(*s.find(r.name.text)))
      s.error(at / "on-twice", "does not apply to clones", "remove it");
    check_agent(s, at, r);
    check_unit(s, at, r);
    if (r.clone) check_clone(s, at, *r.clone);
    check_promotable(s, at, r);
    check_migration(s, at, r);
    check_monitors(s, at, r);
    if (r.check && !config::is_address(r)) check_health_check(s, at / "check", r);
    if (r.drill)
      check_test_target(s, at / "drill", {.http = {}, .tcp = {}, .command = r.drill->command, .only_in = {}});
    check_proofs(s, at, r);
  }
}

static void check_member(subject& s, const key_path& at, const config::group& g, const std::string& name,
                         std::map<std::string, std::string>& home) {
  auto e = s.find(name);
  if (!e) return s.unknown_resource(at, name);
  const auto* r = s.resource_of(*e);
  if (!r && s.group_of(*e)->numbered)
    return s.error(at, "'" + name + "' is a numbered clone",
                   "remove it from the group and "
                   "use an [[order]]");
  if (!r) return s.error(at, "'" + name + "' is a group", "list its members instead: groups do not nest");
  if (r->clone || (r->promotable && !g.clone))
    s.error(at, "'" + name + "' is a clone and cannot be a group member",
            "remove its clone, or clone the group: [group." + g.name.text + "] clone = {}");
  if (auto [other, fresh] = home.emplace(name, g.name.text); !fresh)
    s.error(at, "'" + name + "' is already a member of group '" + other->second + "'",
            "list each resource once, in one group");
}

// Where one of them is promoted, all are that can be: so as many of each.
static void check_promoted_together(subject& s, const config::group& g) {
  const config::resource* first = nullptr;
  for (const auto& name : g.members) {
    auto e = s.find(name.text);
    const auto* r = e ? s.resource_of(*e) : nullptr;
    if (r == nullptr || !r->promotable || !g.clone) continue;
    auto at = key_path{"resource", name.text, "promotable"} / "max";
    if (g.clone->max && r->promotable->max > *g.clone->max)
      s.error(at, "more promoted instances than instances (" + std::to_string(*g.clone->max) + ")",
              "lower it, or raise clone.max of [group." + g.name.text + "]");
    if (first != nullptr && first->promotable->max != r->promotable->max)
      s.error(at, "'" + first->name.text + "' in the same group has max = " + std::to_string(first->promotable->max),
              "members are promoted together: write the same number");
    if (first == nullptr) first = r;
  }
}

static void check_clone_ids(subject& s) {
  std::multiset<std::string> ids;
  auto for_each_owner = [&](auto use) {
    for (const auto& r : s.c.resources)
      if (!r.numbered || r.numbered->number == 0)
        use("resource", config::written_name(r), r.clone_id, r.clone || r.promotable || r.numbered);
    for (const auto& g : s.c.groups) use("group", g.name.text, g.clone_id, g.clone.has_value());
  };
  for (const auto& d : s.c.devices) ids.insert(d.name.text);
  for_each_owner([&](const char*, const std::string& name, const std::string& id, bool cloned) {
    if (cloned) ids.insert(config::clone_id_of(name, id));
  });
  for_each_owner([&](const char* section, const std::string& name, const std::string& id, bool cloned) {
    if (id.empty()) return;
    key_path at{section, name, "clone-id"};
    auto contains_it = [&](auto& g) { return std::ranges::count(g.members, resource_name{name}) > 0; };
    if (!cloned || std::ranges::any_of(s.c.groups, contains_it))
      s.error(at, "'" + name + "' is not a clone of its own", "remove it, or move it to the cloned group");
    else if (ids.count(id) > 1 || s.find(id))
      s.error(at, "the name '" + id + "' is already in use", "choose another ID");
  });
}

void check_groups(subject& s) {
  check_clone_ids(s);
  std::map<std::string, std::string> home; // member -> group
  for (const auto& g : s.c.groups) {
    key_path at{"group", g.name.text};
    if (s.group_of(*s.find(g.name.text)) != &g && s.group_of(*s.find(g.name.text)) != nullptr)
      s.error(at, "a resource has the same name", "rename the resource or the group"); // a numbered one
    if (auto e = s.find(g.name.text); e && s.resource_of(*e))
      s.error(at, "a resource has the same name", "rename the resource or the group");
    check_name(s, at, g.name.text);
    if (g.clone) check_clone(s, at, *g.clone);
    check_promoted_together(s, g);
    for (std::size_t i = 0; i < g.members.size(); ++i) check_member(s, (at / "members")[i], g, g.members[i].text, home);
  }
}

} // namespace troupe::conf::validation
