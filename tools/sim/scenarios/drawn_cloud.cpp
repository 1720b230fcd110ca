#include "tools/sim/scenarios/drawn_cloud.hpp"

#include "messages/config/numbered.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

static void sort_resources(config::cluster& c) {
  std::ranges::sort(c.resources, {}, &config::resource::name);
  std::ranges::sort(c.groups, {}, &config::group::name);
}

void add_guest(config::cluster& c, random_source& random) {
  auto& guest = c.nodes.back();
  if (!guest.light) return;
  guest.runs_in = resource_name{"machine-of-" + guest.name.text};
  c.resources.push_back(draw_resource(guest.runs_in.text, random));
  for (auto& d : c.devices) std::erase(d.targets, guest.name);
  std::erase_if(c.devices, [](const auto& d) { return d.targets.empty(); });
  sort_resources(c);
}

void add_scarcity(config::cluster& c, random_source& random) {
  std::vector<node_name> able;
  std::size_t machines = 0;
  for (auto& n : c.nodes) {
    if (n.witness) continue;
    able.push_back(n.name);
    auto room = 1 + random.below(2);
    n.capacity["cpu"] = static_cast<std::int32_t>(4 * room + random.below(4));
    machines += room;
  }
  for (std::size_t i = 1; i <= machines; ++i) {
    c.resources.push_back(draw_resource(fmt::format("heavy{:02}", i), random));
    c.resources.back().uses["cpu"] = 4;
  }
  c.placement = static_cast<config::placement_policy>(random.below(3));

  for (const auto* name : {"turn-1", "turn-2", "unlooked"}) c.resources.push_back(draw_resource(name, random));
  c.orders.push_back({.first = "turn-1", .then = "turn-2", .kind = config::order_kind::serial});
  if (able.size() > 2)
    c.locations.push_back({.what = "unlooked",
                           .node = able[random.below(able.size())],
                           .weight = score::minus_infinity(),
                           .look = false});

  auto share = draw_resource("share", random);
  share.clone.emplace();
  share.clone->max = static_cast<std::uint32_t>(able.size() + 1);
  share.clone->node_max = 2;
  config::add_numbered(c, share);
  sort_resources(c);
}

} // namespace troupe::sim
