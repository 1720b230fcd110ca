#include "conf/membership/kept_protections.hpp"

#include <algorithm>
#include <functional>

namespace troupe::conf::kept {

using config::cluster, config::fence_device;

template <class Keep>
fence_device with_targets(fence_device d, Keep keep) {
  std::erase_if(d.targets, [&](const auto& target) { return !keep(target); });
  std::erase_if(d.plugs, [&](const auto& plug) { return !keep(plug.first); });
  return d;
}

bool defines(const cluster& c, const std::string& what) {
  return std::ranges::contains(c.resources, resource_name{what}, &config::resource::name) ||
         std::ranges::contains(c.groups, config::group_name{what}, &config::group::name);
}

bool has_newer_device(const cluster& saved, const cluster& active, const node_name& node) {
  const auto only_node = [&](const node_name& target) { return target == node; };
  return std::ranges::any_of(active.devices, [&](const auto& d) {
    const auto old = std::ranges::find(saved.devices, d.name, &fence_device::name);
    return std::ranges::contains(d.targets, node) &&
           (old == saved.devices.end() || with_targets(*old, only_node) != with_targets(d, only_node));
  });
}

void keep_bans_of(const std::set<node_name>& nodes, cluster& c, const cluster& active) {
  for (const auto& l : active.locations) {
    if (!l.weight.must_not() || !defines(c, l.what) || std::ranges::count(c.locations, l) > 0) continue;
    if (nodes.contains(l.node)) c.locations.push_back(l);
  }
}

void keep_devices_of(const std::set<node_name>& nodes, cluster& c, const cluster& active) {
  const auto is_kept = [&](const node_name& target) { return nodes.contains(target); };
  const auto none = [](const node_name&) { return false; };
  for (auto& d : c.devices) d = with_targets(d, std::not_fn(is_kept));
  for (const auto& d : active.devices) {
    auto part = with_targets(d, is_kept);
    if (part.targets.empty()) continue;
    const auto old = std::ranges::find(c.devices, d.name, &fence_device::name);
    if (old == c.devices.end()) {
      c.devices.push_back(std::move(part));
    } else if (with_targets(*old, none) != with_targets(d, none)) {
      *old = d;
    } else {
      old->targets.insert(old->targets.end(), part.targets.begin(), part.targets.end());
      std::ranges::sort(old->targets);
      old->plugs.merge(part.plugs);
    }
  }
  std::erase_if(c.devices, [](const auto& d) { return d.targets.empty(); });
}

void keep_fencing_on(cluster& c) {
  if (c.fencing != config::fencing_policy::off) return;
  c.fencing = c.devices.empty() ? config::fencing_policy::none : config::fencing_policy::devices;
  for (auto& r : c.resources) r.accepts.erase(config::proof_kind::assumed);
}

} // namespace troupe::conf::kept
