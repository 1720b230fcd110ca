#include "actors/node/peer_list.hpp"

#include "messages/config/node_kinds.hpp"
#include "transport/endpoint.hpp"

namespace troupe::node {

std::optional<saved_members> members_to_save(const std::optional<saved_members>& saved, const lineage_id& lineage,
                                             const config::cluster& c, log_index at, bool has_joined) {
  // Only a node that has joined is known to be up to date.
  if (!has_joined && (!saved || at < saved->since)) return std::nullopt;
  saved_members next{lineage, at, {}};
  next.nodes.name = c.name;
  next.nodes.nodes = c.nodes;
  for (auto& n : next.nodes.nodes) n.attributes.clear();
  if (saved && saved->nodes == next.nodes && saved->since <= at) return std::nullopt;
  return next;
}

peer_list members_as_peers(const config::cluster& c, const node_name& self) {
  peer_list out;
  const auto near = config::neighbours(c, self);
  for (const auto& n : c.nodes) {
    if (n.restricted) out.restricted.insert(n.name);
    if (n.name == self) {
      out.own_networks = n.addresses.size();
      continue;
    }
    transport::pinned_node peer{n.name, n.key, {}, !near.contains(n.name)};
    for (const auto& a : n.addresses)
      if (auto where = transport::make_endpoint(a.host, a.port)) peer.addresses.push_back(*where);
    out.keys.nodes[n.name] = std::move(peer);
  }
  return out;
}

void add_seeds(peer_list& peers, const std::vector<transport::pinned_node>& seeds, bool prefer_seeds) {
  for (const auto& seed : seeds) {
    auto [found, is_new] = peers.keys.nodes.try_emplace(seed.name, seed);
    auto& peer = found->second;
    if (is_new) peers.restricted.insert(seed.name);
    if (!prefer_seeds) continue;
    if (peer.key != seed.key) peer = seed; // otherwise its addresses stay, and the transport adds those of the seed
    peer.on_demand = false;
  }
}

} // namespace troupe::node
