// The kernel's own look at a configuration. conf/ explains what is wrong with a file; this only keeps from the log
// what the fold could not work with, whoever proposed it.
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/condition.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <chrono>
#include <set>

namespace troupe::cluster::rules {

namespace {

template <class List, class Name>
std::string repeated(const List& list, const char* kind, Name name_of) {
  std::set<std::string> seen;
  for (auto& item : list) {
    auto name = name_of(item);
    if (name.empty() || name.size() > config::max_name) return std::string(kind) + " name is empty or too long";
    if (!seen.insert(name).second) return std::string(kind) + " '" + name + "' is defined twice";
  }
  return {};
}

} // namespace

std::string unsound(const config::cluster& c) {
  if (c.nodes.empty() || c.nodes.size() > config::max_nodes) return "between 1 and 1024 nodes are needed";
  for (auto& n : c.nodes)
    if (auto why = config::unfit_machine(c, n); !why.empty()) return "guest '" + n.name.text + "': " + why;
  if (c.resources.size() > config::max_resources) return "too many resources";
  auto name = [](auto& item) { return item.name.text; };
  for (auto& wrong : {repeated(c.nodes, "node", name), repeated(c.resources, "resource", name),
                      repeated(c.groups, "group", name), repeated(c.devices, "fence device", name)})
    if (!wrong.empty()) return wrong;

  std::set<std::string> nodes, services, grouped;
  for (auto& n : c.nodes) nodes.insert(n.name.text);
  for (auto& r : c.resources) {
    services.insert(r.name.text);
    if (r.clone && (r.clone->node_max == 0 || r.clone->max.value_or(1) > config::max_instances))
      return "resource '" + r.name.text + "' has an invalid number of instances";
  }
  for (auto& g : c.groups) {
    if (g.members.empty()) return "group '" + g.name.text + "' is empty";
    for (auto& m : g.members)
      if (!services.contains(m.text) || !grouped.insert(m.text).second)
        return "member '" + m.text + "' of group '" + g.name.text + "' is not defined, or in another group";
  }
  for (auto& g : c.groups)
    if (!services.insert(g.name.text).second) return "'" + g.name.text + "' names both a resource and a group";

  for (auto& l : c.locations) {
    if (l.node.empty() && !config::read_condition(l.where)) return "a location has an invalid condition";
    if (!services.contains(l.what) || (!l.node.empty() && !nodes.contains(l.node.text)))
      return "a location refers to an undefined resource or node";
  }
  for (auto& t : c.tickets)
    if (!services.contains(t.what)) return "ticket '" + t.name + "' refers to an undefined resource";
  for (auto& l : c.colocations)
    if (!services.contains(l.what) || !services.contains(l.with)) return "a colocation refers to an undefined resource";
  for (auto& o : c.orders)
    if (!services.contains(o.first) || !services.contains(o.then) ||
        !std::ranges::all_of(o.or_first, [&](auto& other) { return services.contains(other); }))
      return "an order refers to an undefined resource";
  for (auto& d : c.devices)
    for (auto& target : d.targets)
      if (!nodes.contains(target.text)) return "fence device '" + d.name.text + "' targets an undefined node";
  return {};
}

// What conf/ lets a file say lies within these, with room to spare: they are the log's, and stay when a release changes
// those. Nobody who reads the state could live by others: a negative margin opens a gate at once, an interval of nothing
// monitors all the time.
std::string beyond_limits(const config::cluster& c) {
  using namespace std::chrono_literals;
  constexpr duration longest = 24h * 366;
  auto is_within = [](duration value, duration least, duration most) { return least <= value && value <= most; };
  if (!is_within(c.tolerate, 100ms, 10min)) return "tolerate is out of range";
  for (auto grace : {c.restart_grace, c.boot_grace, c.late_margin})
    if (!is_within(grace, 0ms, 24h)) return "a grace period or margin is out of range";
  for (auto& r : c.resources) {
    bool good = is_within(r.failure_timeout.value_or(1s), 1ms, longest);
    for (auto timeout : {r.start_timeout, r.stop_timeout, r.promote_timeout, r.demote_timeout})
      good = good && is_within(timeout, 0ms, longest);
    for (auto& m : r.monitors) good = good && is_within(m.interval, 1ms, longest) && is_within(m.timeout, 0ms, longest);
    if (!good) return "a timeout or interval of resource '" + r.name.text + "' is out of range";
  }
  for (auto& d : c.devices)
    if (!is_within(d.timeout, 0ms, longest) || !is_within(d.budget, 0ms, longest))
      return "a timeout of fence device '" + d.name.text + "' is out of range";
  return {};
}

} // namespace troupe::cluster::rules
