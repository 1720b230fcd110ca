// Which plugs are proven to be their node's own. If all of them read off, a silent node is lost at once
// (docs/internals/safety-fencing.md#proven-plugs).
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/storage_fencing.hpp"

#include <span>

namespace troupe::cluster {

// A hash of everything that a fence test of this level depends on: the node's key, and the name, agent, parameters and
// plugs of each device. 0: the level cannot be proven, because it has no plugs or is a last resort. It is stored in the
// log, so it must not change within a feature level.
std::uint64_t level_identity(std::span<const config::fence_device> devices, const config::node& target,
                             std::uint32_t level);
std::uint64_t level_identity(const config::cluster& c, const node_name& target, std::uint32_t level);

// The identities of the node's proven levels, by level. `record_of(plug_key)` returns a `const plug_record*`.
template <class Lookup>
std::map<std::uint32_t, std::uint64_t> proven_levels(std::span<const config::fence_device> devices,
                                                     const node_name& target, Lookup record_of) {
  std::map<std::uint32_t, std::uint64_t> levels;
  for (const auto& d : devices) {
    if (!config::switches_power_of(d, target)) continue;
    const plug_record* record = record_of(plug_key{target, d.name});
    const auto identity = record != nullptr ? record->proven : 0;
    if (auto& common = levels.try_emplace(d.level, identity).first->second; common != identity) common = 0;
  }
  std::erase_if(levels, [](const auto& each) { return each.second == 0; });
  return levels;
}
std::map<std::uint32_t, std::uint64_t> proven_levels(const state& s, const node_name& target);

// The nodes that have a level that can be proven, and no proven one.
std::vector<node_name> nodes_with_untested_plugs(const state& s);

} // namespace troupe::cluster
