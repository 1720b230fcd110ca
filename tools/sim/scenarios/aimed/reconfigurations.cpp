// Changes of the configuration after which the cluster must find out what runs, or must wait for the right resource.
#include "conf/membership/without_node.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

namespace aimed_changes {

void change_volumes(config::cluster& c, random_source& random) {
  std::vector<config::resource*> volumes;
  for (auto& r : c.resources)
    if (r.params.contains("disk")) volumes.push_back(&r);
  if (volumes.empty()) {
    ensure_resource(c, "volume-a").params = {{"disk", "sda"}};
    ensure_resource(c, "volume-b").params = {{"disk", "sdb"}, {"takes", "3000"}};
  } else if (one_in(random, 3)) {
    pick(random, volumes)->name.text += "x";
  } else {
    std::swap(volumes.front()->params["disk"], volumes.back()->params["disk"]);
  }
}

void adopt_stack(stage& s, config::cluster& c) {
  const auto stack = "legacy" + std::to_string(c.groups.size());
  const auto node = s.any_host();
  for (const auto& name : {stack + "-fs", stack + "-db", stack + "-app"}) {
    s.on(node).start_by_itself(name);
    ensure_resource(c, name);
    for (const auto& n : c.nodes)
      if (n.name == node || one_in(s.random(), 3))
        s.inject(2s, faults::agent_slow{{n.name}, name, "monitor", s.between(1ms, 4s)});
  }
  c.groups.push_back({config::group_name{stack}, {resource_name{stack + "-fs"}, resource_name{stack + "-db"}}, {}});
  c.orders.push_back({.first = stack, .then = stack + "-app"});
  for (const auto& name : {stack, stack + "-app"}) c.locations.push_back({name, node, score{500}});
}

// A group or a chain of orders, whose last resource stops slowly.
void add_stack(stage& s, config::cluster& c) {
  const std::vector<std::string> names{"stack-fs", "stack-db", "stack-app"};
  for (const auto& name : names) ensure_resource(c, name);
  ensure_resource(c, names.back()).params["takes"] = "4000";
  if (one_in(s.random(), 3)) {
    for (std::size_t i = 1; i < names.size(); ++i) c.orders.push_back({.first = names[i - 1], .then = names[i]});
    return;
  }
  auto& group = c.groups.emplace_back();
  group.name = config::group_name{"stack"};
  for (const auto& name : names) group.members.emplace_back(name);
}

// Also removes the constraints that operators have added for it.
void remove_stack(config::cluster& c) {
  const auto is_part = [](const std::string& name) { return name.starts_with("stack"); };
  std::erase_if(c.resources, [&](const auto& r) { return is_part(r.name.text); });
  std::erase_if(c.groups, [&](const auto& g) { return is_part(g.name.text); });
  std::erase_if(c.orders, [&](const auto& o) { return is_part(o.first) || is_part(o.then); });
  std::erase_if(c.locations, [&](const auto& l) { return is_part(l.what); });
}

void add_or_remove_stack(stage& s) {
  if (s.log().resource("stack-fs") != nullptr) return s.reconfigure(remove_stack);
  s.reconfigure([&](config::cluster& c) { add_stack(s, c); });
}

// A stopped resource is ordered between two running ones. The first is then stopped while the last still stops slowly.
void stop_across_inactive_resource(stage& s) {
  const auto change_after = [&s](duration delay, void (*edit)(config::cluster&)) {
    s.after(delay, [&s, edit] { s.reconfigure(edit); });
  };
  change_after(3s, [](config::cluster& c) {
    ensure_resource(c, "chain-fs");
    ensure_resource(c, "chain-app").params["takes"] = "10000";
  });
  change_after(20s, [](config::cluster& c) {
    for (const auto* name : {"chain-fs", "chain-app"}) ensure_resource(c, name);
    ensure_resource(c, "chain-db").target = config::role::stopped;
    c.orders.push_back({.first = "chain-fs", .then = "chain-db"});
    c.orders.push_back({.first = "chain-db", .then = "chain-app"});
  });
  change_after(27s, [](config::cluster& c) { ensure_resource(c, "chain-fs").target = config::role::stopped; });
  change_after(40s, [](config::cluster& c) {
    for (const auto* name : {"chain-fs", "chain-db"}) ensure_resource(c, name).target = config::role::started;
  });
}

// Repeats the request until the node is configured again.
void add_node(stage& s, const node_name& node, const config::cluster& complete) {
  if (config::find_node(s.log().config(), node) != nullptr) return;
  s.reconfigure([&](config::cluster& c) {
    c = complete;
    ensure_resource(c, "brought");
  });
  s.after(2s, [&s, node, complete] { add_node(s, node, complete); });
}

// Every machine is a founding node, so one is removed first.
void remove_and_add_node(stage& s, const node_name& node, int tries) {
  if (tries == 0 || config::find_node(s.log().config(), node) == nullptr) return;
  const auto complete = s.log().config();
  if (s.log().is<cluster::left>(node))
    s.reconfigure([&](config::cluster& c) { c = conf::without_node(c, node).configuration; });
  s.after(2s, [&s, node, tries, complete] {
    if (config::find_node(s.log().config(), node) != nullptr) return remove_and_add_node(s, node, tries - 1);
    s.on(node).start_by_itself("brought");
    add_node(s, node, complete);
  });
}

} // namespace aimed_changes

void rename_volumes(stage& s) {
  s.after(2s, [&s] {
    s.repeat(10s, 25s,
             [&s] { s.reconfigure([&](config::cluster& c) { aimed_changes::change_volumes(c, s.random()); }); });
  });
}

void adopt_services(stage& s) {
  s.repeat(22s, 28s, [&s] { s.reconfigure([&](config::cluster& c) { aimed_changes::adopt_stack(s, c); }); });
}

void remove_stacks(stage& s) {
  s.repeat(12s, 20s, [&s] { aimed_changes::add_or_remove_stack(s); });
  if (one_in(s.random(), 2)) aimed_changes::stop_across_inactive_resource(s);
}

void move_by_hand(stage& s) {
  auto manage = [&s](bool managed) {
    s.reconfigure([&](config::cluster& c) { ensure_resource(c, "manual").managed = managed; });
  };
  manage(true);
  s.after(15s, [manage] { manage(false); });
  s.after(s.between(17s, 30s), [&s, manage] {
    const auto from = s.host_of("manual"), to = s.any_host(from);
    s.isolate(to, s.between(40s, 60s));
    s.on(from).kill_service("manual", truth_cause::by_hand);
    s.on(to).start_by_itself("manual");
    s.after(s.between(12s, 25s), [manage] { manage(true); });
  });
}

void add_node_with_service(stage& s) {
  s.after(s.between(2s, 10s), [&s] {
    const auto node = s.any_host(s.leader());
    if (node == s.leader() || s.time_left() < 40s) return;
    s.inject(s.between(15s, 40s), faults::daemon_leaves{node});
    aimed_changes::remove_and_add_node(s, node, 8);
  });
}

void extend_clone(stage& s) {
  s.reconfigure([&](config::cluster& c) {
    const auto spare = s.any_host();
    ensure_resource(c, "broker").clone.emplace();
    ensure_resource(c, "consumer").params["takes"] = "30000";
    c.orders.push_back({.first = "broker", .then = "consumer"});
    c.locations.push_back({"consumer", s.any_host(spare), score{500}});
    c.locations.push_back({"broker", spare, score::minus_infinity()});
  });
  s.after(s.between(4s, 10s), [&s] {
    s.reconfigure(
        [](config::cluster& c) { std::erase_if(c.locations, [](const auto& l) { return l.what == "broker"; }); });
  });
}

} // namespace troupe::sim
