// What a plan says of what stays undone beside what waits: a sentence each. Pure readings of the state at its end.
#pragma once

#include "actors/cluster/state.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace troupe::supervisor {

using target_roles = std::map<resource_name, config::role>;

// New targets, other than `before`, that an operator's word goes before.
std::vector<std::string> overruled_targets(const cluster::state& s, const target_roles& before);
// The addresses that a remaining node of a plain pair serves by `pair-failover`, each with that node.
std::map<resource_name, node_name> served_by_survivor(const cluster::state& s,
                                                      const std::function<bool(const node_name&)>& gone);

// No majority is left, so nothing is committed: no loss, no fencing, no start. Each node decides by itself.
struct quorum_loss {
  bool is_half = false;                   // the remaining half of the voters keeps most resources running
  std::set<resource_name> unserved{};     // guarded addresses whose lease is not renewed
  std::set<resource_name> served_alone{}; // addresses that the remaining nodes keep serving, whatever `no-quorum` says
  std::map<resource_name, node_name> served_by_survivor{};
  std::set<std::pair<resource_name, node_name>> kept{}; // the instances that their nodes do not stop
  std::vector<std::string> sentences{};
};
// The nodes that are `gone` are each cut off from all others.
quorum_loss lose_quorum(const cluster::state& s, const std::function<bool(const node_name&)>& gone);

// What is as it is until a daemon is back.
std::vector<std::string> left_to_nodes(const cluster::state& s);

} // namespace troupe::supervisor
