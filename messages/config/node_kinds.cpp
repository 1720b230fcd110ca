#include "messages/config/node_kinds.hpp"

#include "messages/config/condition.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::config {

const node* find_node(const cluster& c, const node_name& name) {
  auto found = std::ranges::find(c.nodes, name, &node::name);
  return found == c.nodes.end() ? nullptr : &*found;
}

bool is_light(const cluster& c, const node_name& name) {
  return std::ranges::any_of(c.nodes, [&](const node& n) { return n.light && n.name == name; });
}

const resource_name* machine_of(const cluster& c, const node_name& name) {
  auto found = std::ranges::find_if(c.nodes, [&](const node& n) { return !n.runs_in.empty() && n.name == name; });
  return found == c.nodes.end() ? nullptr : &found->runs_in;
}

const node_name* guest_in(const cluster& c, const resource_name& machine) {
  auto found = std::ranges::find(c.nodes, machine, &node::runs_in);
  return found == c.nodes.end() ? nullptr : &found->name;
}

std::string unfit_machine(const cluster& c, const node& guest) {
  if (guest.runs_in.empty()) return {};
  auto name = "'" + guest.runs_in.text + "'";
  auto machine = std::ranges::find(c.resources, guest.runs_in, &resource::name);
  if (machine == c.resources.end()) return "there is no resource " + name;
  bool in_clone = std::ranges::any_of(c.groups, [&](const group& g) {
    return g.clone && std::ranges::find(g.members, guest.runs_in) != g.members.end();
  });
  if (machine->clone || machine->promotable || in_clone) return name + " may run more than once";
  if (*guest_in(c, guest.runs_in) != guest.name) return "another node runs in " + name + " already";
  if (machine->accepts.contains(proof_kind::storage))
    return name + " accepts the proof 'storage', which leaves the guest running";
  auto by_time = [](const resource& r) { return r.accepts.contains(proof_kind::watchdog); };
  if (by_time(*machine) && !std::ranges::all_of(c.resources, by_time))
    return name + " accepts the proof 'watchdog', but some resources that could run in the guest do not";
  return {};
}

std::set<node_name> hubs(const cluster& c) {
  auto voting = electors(c);
  std::set<node_name> out{voting.begin(), voting.end()};
  if (static_cast<std::size_t>(std::ranges::count(c.nodes, false, &node::light)) <= max_meshed_nodes)
    for (const auto& n : c.nodes)
      if (!n.light) out.insert(n.name);
  return out;
}

std::set<node_name> neighbours(const cluster& c, const node_name& self) {
  auto out = hubs(c);
  if (out.contains(self) || find_node(c, self) == nullptr) // a newcomer's configuration is an old one
    for (const auto& n : c.nodes) out.insert(n.name);
  out.erase(self);
  return out;
}

bool goes_by_names(const location& l) {
  if (!l.node.empty()) return true;
  auto where = read_condition(l.where);
  if (!where || may_hang_on_time(l.where)) return false;
  return std::ranges::all_of(attributes_in(*where), [](const std::string& name) { return name == node_itself; });
}

bool is_always_of(const location& l, const node_name& node) {
  if (!l.node.empty()) return l.node == node;
  return goes_by_names(l) && holds(*read_condition(l.where), {[&](const std::string&) { return &node.text; }, {}});
}

const std::string& kind_name(const node& n) {
  static const std::string full = "cluster", light = "remote", guest = "container";
  if (!n.light) return full;
  return n.runs_in.empty() ? light : guest;
}

static bool depends_on_time(const condition& c) {
  return c.kind == condition::what::date || c.kind == condition::what::calendar ||
         std::ranges::any_of(c.parts, depends_on_time);
}

static const std::string* static_value(const node& n, const std::string& name) {
  if (name == node_itself || name == "#uname") return &n.name.text;
  if (name == "#kind") return &kind_name(n);
  return configured_attribute(n, name);
}

bool applies_as_configured(const location& l, const node& n) {
  if (!l.node.empty()) return l.node == n.name;
  auto configured = [&](const std::string& name) { return static_value(n, name); };
  auto where = read_condition(l.where);
  return where && !depends_on_time(*where) && holds(*where, {configured, {}});
}

bool needs_run_time_attribute(const location& l, const node& n) {
  auto is_missing = [&](const std::string& name) { return static_value(n, name) == nullptr; };
  if (!l.score_of.empty() && is_missing(l.score_of)) return true;
  auto where = read_condition(l.where);
  return where && std::ranges::any_of(attributes_in(*where), is_missing);
}

bool assigns(const location& l, const node& n) {
  return l.weight >= score{} && !l.promoted && l.score_of.empty() && applies_as_configured(l, n);
}

std::set<resource_name> unassigned_on(const cluster& c, const node& n) {
  if (!n.opt_in) return {};
  std::set<std::string_view> assigned;
  for (const auto& l : c.locations)
    if (assigns(l, n)) assigned.insert(l.what);
  auto is_assigned = [&](const auto& name) { return assigned.contains(name.text); };
  for (const auto& g : c.groups)
    if (is_assigned(g.name) || std::ranges::any_of(g.members, is_assigned))
      for (const auto& member : g.members) assigned.insert(member.text);
  std::set<resource_name> out;
  for (const auto& r : c.resources)
    if (!is_assigned(r.name)) out.insert(out.end(), r.name);
  return out;
}

std::set<resource_name> never_on(const cluster& c, const node_name& name) {
  std::set<resource_name> out;
  if (const auto* self = find_node(c, name)) {
    out = unassigned_on(c, *self);
    out.merge(withheld_from(c, *self));
  }
  for (const auto& l : c.locations) {
    if (l.look || !l.weight.must_not() || l.promoted || !is_always_of(l, name)) continue;
    auto named = std::ranges::find_if(c.groups, [&](const group& g) { return g.name.text == l.what; });
    if (named == c.groups.end())
      out.emplace(l.what);
    else
      out.insert(named->members.begin(), named->members.end());
  }
  if (machine_of(c, name) != nullptr)
    for (const auto& n : c.nodes)
      if (!n.runs_in.empty()) out.insert(n.runs_in);
  return out;
}

} // namespace troupe::config
