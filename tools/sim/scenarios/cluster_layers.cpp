#include "tools/sim/scenarios/cluster_layers.hpp"

#include "actors/supervisor/testing/brute_force/generator.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/scenarios/database_draws.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"
#include "tools/sim/scenarios/drawn_keys.hpp"
#include "tools/sim/scenarios/incidents.hpp"

#include <algorithm>

namespace troupe::sim {

namespace layers {

using namespace std::chrono_literals;

config::resource& add_resource(config::cluster& c, const std::string& name, random_source& random) {
  auto position = std::ranges::lower_bound(c.resources, resource_name{name}, {}, &config::resource::name);
  return *c.resources.insert(position, draw_resource(name, random));
}

void give_check(config::resource& r, random_source& random) {
  auto& check = r.check.emplace();
  switch (random.below(3)) {
  case 0: check.http = "http://{address}:8080/"; break;
  case 1: check.tcp = "{address}:8080"; break;
  default: check.command = {std::string(check_program)};
  }
  check.timeout = 2s;
  r.params["warms"] = std::to_string(time_between(random, 0s, 6s) / 1ms);
  r.start_timeout += time_between(random, 10s, 50s);
  r.promote_timeout += 6s;
}

// APIs whose health checks need a database. Without an order they start beside it, and wait.
void add_checks(config::cluster& c, random_source& random) {
  give_check(add_resource(c, "database", random), random);
  const bool ordered = !one_in(random, 3);
  for (auto left = ordered ? 1 : 5; left > 0; --left) {
    auto& api = add_resource(c, "api" + std::to_string(left), random);
    give_check(api, random);
    api.params["needs"] = "database";
    if (!ordered || one_in(random, 2)) api.clone.emplace();
    if (ordered) c.orders.push_back({.first = "database", .then = api.name.text});
  }
  for (auto& r : c.resources)
    if (r.promotable) give_check(r, random);
}

void add_mounts(config::cluster& c, random_source& random) {
  for (std::size_t i = 1; i <= mount_count; ++i) {
    auto& mount = add_resource(c, "mount" + std::to_string(i), random);
    if (i > 2) mount.monitors.front().timeout = 40s;
    c.locations.push_back({mount.name.text, c.nodes.front().name, score{500}});
  }
}

void add_constraints(config::cluster& c, random_source& random) {
  for (const auto* name : {"source1", "source2", "reader", "billing"}) add_resource(c, name, random);
  for (auto& n : c.nodes)
    if (!n.witness)
      n.attributes = {{"rack", one_in(random, 2) ? "a" : "b"}, {"weight", std::to_string(random.below(100))}};
  c.locations.push_back({.what = "source1", .node = {}, .weight = score{50}, .where = "rack == a"});
  c.locations.push_back({.what = "source2", .node = {}, .weight = {}, .where = "weight", .score_of = "weight"});
  c.colocations.push_back({"reader", {}, "source1", {}, score{20}, "rack", one_in(random, 2)});
  c.orders.push_back(
      {.first = "source1", .then = "reader", .or_first = {"source2"}, .at_least = one_in(random, 2) ? 2U : 0U});
  c.tickets.push_back({std::string(drawn_ticket), "billing", false, static_cast<config::ticket_loss>(random.below(3))});
  for (auto& d : c.devices)
    if (d.agent == "fence_sim")
      for (const auto& target : d.targets) d.plugs[target] = std::string(outlet_prefix) + target.text;
}

// A configuration of the placement check, on the first nodes. Some of its resources may have no place.
void add_hard_placement(config::cluster& c, random_source& random) {
  const auto hosts = std::ranges::count(c.nodes, false, &config::node::witness);
  config::cluster hard;
  while (std::ssize(hard.nodes) != std::clamp<std::ptrdiff_t>(hosts, 2, 4))
    hard = supervisor::brute_force::draw_scenario(random.below(UINT32_MAX)).configuration;
  for (std::size_t n = 0; n < hard.nodes.size(); ++n) {
    if (!hard.nodes[n].capacity.empty()) c.nodes[n].capacity["slots"] = hard.nodes[n].capacity.at("cpu");
    c.nodes[n].attributes.merge(hard.nodes[n].attributes);
  }
  const auto usual = draw_resource({}, random);
  for (auto& r : hard.resources) {
    std::tie(r.agent, r.params, r.monitors, r.accepts) =
        std::tie(usual.agent, usual.params, usual.monitors, usual.accepts);
    r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = usual.start_timeout;
    if (!r.uses.empty()) r.uses = {{"slots", r.uses.at("cpu")}};
  }
  const auto append = [](auto& to, const auto& from) { to.insert(to.end(), from.begin(), from.end()); };
  append(c.resources, hard.resources), append(c.groups, hard.groups), append(c.locations, hard.locations);
  append(c.colocations, hard.colocations), append(c.orders, hard.orders);
  std::ranges::sort(c.resources, {}, &config::resource::name);
  std::ranges::sort(c.groups, {}, &config::group::name);
}

// The last node is opt-in, and everything except "office" is assigned to it.
void add_compute_node(config::cluster& c, random_source& random) {
  auto& node = c.nodes.back();
  if (!node.light) return;
  node.opt_in = true;
  node.restricted = !one_in(random, 4);
  node.evacuate = !c.devices.empty();
  std::set<std::string> assigned;
  for (const auto& r : c.resources) assigned.insert(r.name.text);
  for (const auto& g : c.groups) {
    for (const auto& member : g.members) assigned.erase(member.text);
    assigned.insert(g.name.text);
  }
  for (const auto& l : c.locations)
    if (l.node == node.name) assigned.erase(l.what);
  for (const auto& what : assigned) c.locations.push_back({what, node.name, score{0}});
  add_resource(c, "office", random);
}

void turn_fencing_off(config::cluster& c) {
  c.devices.clear();
  c.fencing = config::fencing_policy::off;
  for (auto& r : c.resources) r.accepts.insert(config::proof_kind::assumed);
}

// `on-fail = "demote"` needs a monitor of the promoted role.
void split_monitors(config::cluster& c, random_source& random) {
  for (auto& r : c.resources) {
    if (!r.promotable || one_in(random, 2)) continue;
    r.monitors.resize(2, r.monitors.front());
    r.monitors[0].only_in = config::role::promoted;
    if (one_in(random, 2)) r.monitors[0].on_fail = config::consequence::demote;
    r.monitors[1].only_in = config::role::started;
    r.monitors[1].interval += 1s;
  }
}

} // namespace layers

void add_cluster_layers(config::cluster& c, const draws& drawn, random_source random) {
  using namespace layers;
  if (drawn.has("storage-outage")) add_mounts(c, random);
  if (drawn.has("fencing-off")) turn_fencing_off(c);
  if (drawn.has("raise-level")) return; // the rest needs the newest level
  if (drawn.has(by_position_draw)) add_database(c, random);
  if (drawn.has("checks")) add_checks(c, random);
  if (drawn.has("constraints")) add_constraints(c, random);
  if (drawn.has("hard-placement") && c.nodes.size() > 1) add_hard_placement(c, random);
  if (drawn.has("compute-nodes")) add_compute_node(c, random);
  if (!drawn.has("keys")) return;
  // The cluster takes resources with equal parameters for one service under two names.
  for (auto& r : c.resources)
    if (!r.numbered && !config::is_address(r)) r.params["size"] += "-" + r.name.text;
  split_monitors(c, random);
  draw_keys(c, random);
}

} // namespace troupe::sim
