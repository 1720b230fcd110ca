#include "actors/cluster/reload.hpp"

#include "actors/cluster/holdings.hpp"

namespace troupe::cluster {

std::vector<holder_key> due_reloads(const state& s) {
  std::vector<holder_key> out;
  for (const auto& resource : s.config().resources) {
    if (!resource.second.reloadable_from) continue;
    for_each_holder_of(s, resource.first, [&](const holder_key& key, const holder& h) {
      const auto* up = std::get_if<running>(&h.now);
      if (!awaits_reload(resource.second, h) || up == nullptr || !up->healthy || h.open) return;
      if (!acting_session(s, key.node) || member_of(s, key.node)->boot != key.boot) return;
      if (!left_alone(s, key.resource, key.node, group_of(s, key.resource))) out.push_back(key);
    });
  }
  return out;
}

} // namespace troupe::cluster
