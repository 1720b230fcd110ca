#include "actors/cluster/addresses/address_reach.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

const address::neighbourhood* neighbourhood_of(const state& s, address::condition_id link, const node_name& node) {
  const auto* record = s.find(tracking_key{node});
  if (record == nullptr || !acting_session(s, node)) return nullptr;
  const auto& all = record->value.networks;
  const auto found = std::ranges::lower_bound(all, link, {}, &address::neighbourhood::link);
  return found != all.end() && found->link == link ? &*found : nullptr;
}

// Only a peer's report can show that a node is cut off. The node's own report looks the same when its peers have died.
node_reach reach_of(const state& s, address::condition_id link, const node_name& node) {
  const auto* own = neighbourhood_of(s, link, node);
  if (own == nullptr) return {};
  if (!own->reached.empty()) return {reach::reached};
  node_reach out;
  bool has_worked = own->has_reached, is_missed = !own->silent.empty(), can_be_tested = false;
  for (const auto& [key, record] : s.all<tracking_key>()) {
    const auto* peer = key.node != node ? neighbourhood_of(s, link, key.node) : nullptr;
    if (peer == nullptr) continue;
    if (std::ranges::count(peer->reached, node) > 0) return {reach::reached};
    has_worked = has_worked || peer->has_reached;
    can_be_tested = can_be_tested || !peer->own_ip.empty();
    if (std::ranges::count(peer->silent, node) == 0) continue;
    is_missed = true;
    if (!peer->reached.empty()) out.by.push_back(key.node);
  }
  if (!out.by.empty())
    out.is = reach::cut_off;
  else if (has_worked && (is_missed || can_be_tested))
    out.is = is_missed ? reach::silent : reach::pending;
  return out;
}

} // namespace troupe::cluster
