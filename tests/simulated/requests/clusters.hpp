// The four clusters. They have the same resources:
//
//   web      a group of fs and app, on n1. app has a health check
//   db       promotable, with its primary on n1; vip depends on the primary
//   cache    a clone
//   tape     only n2 may run it
//   billing  on n1; it needs a ticket, whose revocation fences its node
//
// One state adds sql, which is promoted by position.
#pragma once

#include "tools/sim/scenarios/drawn_cluster.hpp"

namespace troupe::sim::request_matrix {

inline const node_name busy_node{"n1"}, tape_node{"n2"};
inline const std::string ticket_name = "site";

struct cluster_shape {
  std::string name;
  std::size_t full_nodes = 0;
  bool has_witness = false;   // the last machine
  bool has_addresses = false; // the machines can hold virtual IPs

  [[nodiscard]] std::size_t machines() const { return full_nodes + (has_witness ? 1 : 0); }
  [[nodiscard]] node_name last_full_node() const { return node_name{"n" + std::to_string(full_nodes)}; }
  // It runs at most instances of clones. A pair has none, and the name is empty.
  [[nodiscard]] node_name idle_node() const {
    return node_name{machines() > 2 ? "n" + std::to_string(machines()) : ""};
  }
};

[[nodiscard]] const std::vector<cluster_shape>& cluster_shapes();
[[nodiscard]] config::cluster configuration_of(const cluster_shape& shape,
                                               const std::vector<machine_identity>& machines);

} // namespace troupe::sim::request_matrix
