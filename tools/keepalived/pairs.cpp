#include "tools/keepalived/pairs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::keepalived {

namespace site_size {

// What the lists of unicast peers show. A list may contain the node's own address, so it is only a lower bound.
struct evidence {
  std::size_t most_peers = 0; // in one list, without a known own address
  std::size_t least_nodes = 0;
  place at{}; // of a list that shows `least_nodes`
};

evidence evidence_of(const std::vector<settings>& nodes) {
  evidence out;
  std::map<std::string, std::set<std::string>> members; // by virtual IP, because instances may use different networks
  for (const auto& node : nodes)
    for (const auto& each : node.instances) {
      const auto& [at, peers, source] = each.unicast;
      const auto others = peers.size() - peers.count(source);
      out.most_peers = std::max(out.most_peers, others);
      // Behind NAT, the two nodes of a pair know each other by four addresses.
      if (others < 2) continue;
      auto& named = members[each.addresses.front().value.ip];
      named.insert(peers.begin(), peers.end());
      if (!source.empty()) named.insert(source);
      if (named.size() > out.least_nodes) out = {out.most_peers, named.size(), at};
    }
  return out;
}

} // namespace site_size

bool is_pair(const std::vector<node_file>& files, const std::vector<settings>& nodes, notes& found) {
  const auto shown = site_size::evidence_of(nodes);
  if (shown.least_nodes > std::max<std::size_t>(files.size(), 2)) {
    found.add(note_kind::differs, shown.at, "unicast_peer",
              fmt::format("the site has at least {} nodes, and those without a file are banned. Give a file for each "
                          "node",
                          shown.least_nodes));
    return false;
  }
  const bool pair = files.size() == 2 || (files.size() == 1 && shown.most_peers == 1);
  for (const auto& file : files) {
    if (pair)
      found.add(note_kind::remark, {file.path, 0}, "two nodes",
                "`pair-failover` is set, so an address survives the crash of either node. If the nodes cannot reach "
                "each other at all, both serve the address, as with Keepalived");
    if (files.size() == 1)
      found.add(note_kind::differs, {file.path, 0}, "one file",
                fmt::format("{}. Give a file for each node. If the nodes have the same file, write n1=FILE n2=FILE",
                            pair ? "the name and priority of the other node are unknown, so that node is banned"
                                 : "the number of nodes is unknown, so `pair-failover`, which a pair needs, is not "
                                   "set"));
  }
  return pair;
}

bool ignores_arp(const service& s, bool in_pair, notes& found) {
  bool has_peers = false;
  for (const auto& c : s.candidates)
    for (const auto* each : c.instances) {
      if (each->unicast.at.line == 0) continue;
      const bool counts = in_pair && !each->unicast.peers.empty();
      has_peers = has_peers || counts;
      if (counts)
        found.add(note_kind::remark, each->unicast.at, "unicast_peer",
                  "`ignore-arp` is set, because unicast is usual in a cloud, which answers ARP for a dead machine. A "
                  "firewall between the nodes then lets both serve the address. Outside a cloud, remove the key");
      else
        found.add(note_kind::not_needed, each->unicast.at, "unicast_peer", "it concerns only VRRP");
    }
  return has_peers;
}

} // namespace troupe::keepalived
