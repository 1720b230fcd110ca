// What keeps a node from completing its shutdown. The daemon and the kernel must agree on this.
#pragma once

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

// A managed resource outside of maintenance may be active in the node's current boot. An instance of an earlier boot
// does not count: only fencing can release it.
inline bool has_resources_to_stop(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr) return false;
  auto is_managed = [&](const resource_name& r) { return !left_alone(s, r, node, group_of(s, r)); };
  const auto* unprobed = s.find(inventory_key{node});
  if (unprobed != nullptr && std::ranges::any_of(unprobed->value.pending, is_managed)) return true;
  return std::ranges::any_of(s.all<holder_key>(), [&](const auto& h) {
    return h.first.boot == m->boot && h.first.node == node && is_managed(h.first.resource);
  });
}

} // namespace troupe::cluster
