// The states in which each request is tried. Each begins with a healthy cluster.
#pragma once

#include "tests/simulated/requests/test_cluster.hpp"

namespace troupe::sim::request_matrix {

struct cluster_state {
  std::string name;
  std::function<void(test_cluster&)> enter;
  bool has_open_start = false;    // an operation may wait for it, where its dry run refuses
  bool has_failing_start = false; // of app, on one node
  bool needs_busy_node = false;   // app works on no other node
};

[[nodiscard]] std::vector<cluster_state> cluster_states();
// Those, and further ones in which only the answers are checked (answers.test.cpp).
[[nodiscard]] std::vector<cluster_state> explained_states();

inline const public_key token_key{{std::byte{7}}}; // of the token that one state has

} // namespace troupe::sim::request_matrix
