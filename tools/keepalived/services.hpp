// Matches the instances of different nodes, and finds the addresses that move together.
#pragma once

#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

// What one node says about a service. It points into that node's settings.
struct candidate {
  const settings* of = nullptr;
  std::vector<const instance*> instances{}; // at least one
  [[nodiscard]] const instance& first() const { return *instances.front(); }
};

// One VRRP instance, or the instances of a sync group.
struct service {
  std::vector<candidate> candidates{}; // at least one, in the order of the nodes
};

// Instances of two nodes are the same if they share an address. Otherwise they are the same if they have the same
// router id, interface and address family, and neither shares an address with an instance of the other node.
[[nodiscard]] std::vector<service> find_services(const std::vector<settings>& nodes);

// Null if the instance is in none.
[[nodiscard]] const sync_group* group_of(const settings& node, const instance& member);

} // namespace troupe::keepalived
