#include "actors/cluster/fencing/plug_proof.hpp"

#include "conf/own_agent.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::cluster {

static bool can_be_proven(const config::fence_device& d) {
  return !d.last_resort && d.agent != conf::own_fence_agent;
}

std::uint64_t level_identity(std::span<const config::fence_device> devices, const config::node& target,
                             std::uint32_t level) {
  std::string text;
  for (const auto& d : devices) {
    if (d.level != level || !config::switches_power_of(d, target.name)) continue;
    if (!can_be_proven(d)) return 0;
    const auto plug = d.plugs.find(target.name);
    text += "\n\n" + d.name.text + '\n' + d.agent + '\n' + (plug != d.plugs.end() ? plug->second : target.name.text);
    for (const auto& [name, value] : d.params) text.append("\n").append(name).append("=").append(value);
  }
  if (text.empty()) return 0;
  const auto hash = digest_of({std::as_bytes(std::span(target.key.bytes)), std::as_bytes(std::span(text))});
  return get_le<std::uint64_t>(hash, 0) | 1U;
}

std::uint64_t level_identity(const config::cluster& c, const node_name& target, std::uint32_t level) {
  const auto* node = config::find_node(c, target);
  return node != nullptr ? level_identity(c.devices, *node, level) : 0;
}

std::map<std::uint32_t, std::uint64_t> proven_levels(const state& s, const node_name& target) {
  return proven_levels(s.config().value.devices, target, [&](const plug_key& key) {
    const auto* row = s.find(key);
    return row != nullptr ? &row->value : nullptr;
  });
}

std::vector<node_name> nodes_with_untested_plugs(const state& s) {
  const auto& c = s.config().value;
  std::vector<node_name> untested;
  for (const auto& n : c.nodes) {
    const auto is_testable = [&](const config::fence_device& d) {
      return config::switches_power_of(d, n.name) && level_identity(c.devices, n, d.level) != 0;
    };
    if (!n.witness && std::ranges::any_of(c.devices, is_testable) && proven_levels(s, n.name).empty())
      untested.push_back(n.name);
  }
  return untested;
}

} // namespace troupe::cluster
