#include "conf/membership/without_node.hpp"

#include "conf/membership/kept_protections.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::conf {

reduced_cluster without_node(config::cluster c, const node_name& name) {
  std::vector<std::string> references;
  std::erase_if(c.nodes, [&](const config::node& n) { return n.name == name; });

  auto names_it = [&](const config::location& l) { return l.node == name; };
  for (const auto& l : c.locations)
    if (names_it(l)) references.push_back("location of " + l.what + " on " + name.text);
  for (auto& t : c.tickets) {
    auto first = c.locations.end() - std::min<std::ptrdiff_t>(t.locations_after, std::ssize(c.locations));
    t.locations_after -= static_cast<std::uint32_t>(std::count_if(first, c.locations.end(), names_it));
  }
  std::erase_if(c.locations, names_it);

  for (auto& d : c.devices) {
    d.plugs.erase(name);
    if (std::erase(d.targets, name) == 0) continue;
    references.push_back((d.targets.empty() ? "" : "target " + name.text + " of ") + "fence device " + d.name.text);
  }
  std::erase_if(c.devices, [](const config::fence_device& d) { return d.targets.empty(); });
  if (c.devices.empty() && c.fencing == config::fencing_policy::devices) c.fencing = config::fencing_policy::none;
  return {std::move(c), std::move(references)};
}

// The plug of a machine that was replaced would give a false proof for the new one.
static void keep_protections_of(const std::set<node_name>& nodes, config::cluster& c, const config::cluster& active) {
  using enum config::fencing_policy;
  kept::keep_bans_of(nodes, c, active);
  kept::keep_devices_of(nodes, c, active);
  std::ranges::sort(c.devices, {}, &config::fence_device::name);
  if (!c.devices.empty()) kept::keep_fencing_on(c);
  if (c.fencing != off) c.fencing = c.devices.empty() ? none : devices;
}

config::cluster with_nodes_of(config::cluster earlier, const config::cluster& active) {
  const auto has_resource = [](const config::cluster& c, const resource_name& r) {
    return std::ranges::count(c.resources, r, &config::resource::name) > 0;
  };
  for (const auto& n : std::vector(earlier.nodes))
    if (config::find_node(active, n.name) == nullptr && (n.runs_in.empty() || has_resource(active, n.runs_in)))
      earlier = without_node(std::move(earlier), n.name).configuration;
  std::set<node_name> newer;
  for (const auto& n : active.nodes) {
    if (!n.runs_in.empty() && !has_resource(earlier, n.runs_in)) continue;
    const auto was = std::ranges::find(earlier.nodes, n.name, &config::node::name);
    if (was != earlier.nodes.end() && was->key == n.key) continue;
    newer.insert(n.name);
    if (was == earlier.nodes.end())
      earlier.nodes.push_back(n);
    else
      *was = n;
  }
  if (!newer.empty()) keep_protections_of(newer, earlier, active);
  std::ranges::sort(earlier.nodes, {}, &config::node::name);
  return earlier;
}

} // namespace troupe::conf
