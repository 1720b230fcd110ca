// The changing requests, each with what it names.
#pragma once

#include "tests/simulated/requests/test_cluster.hpp"

namespace troupe::sim::request_matrix {

struct test_request {
  std::string name;
  console::request what;
  node_name target{};                           // the request is sent from another node, unless it is a `leave`
  std::set<std::string> stops{};                // the services that it names, as in topic::serves
  std::set<node_name> fences{};                 // the nodes that it may power off
  std::function<void(test_cluster&)> prepare{}; // a fault that only the request reveals
  bool breaks_starts = false;                   // of app, by that fault
  bool needs_drain = false; // its client first puts the target in standby, and waits until it is empty
};

// They suit the cluster's present state. Their names and their order depend only on its shape.
[[nodiscard]] std::vector<test_request> test_requests(test_cluster& c);

// The kinds of request_kinds() that change something, and of which `tested` has none.
[[nodiscard]] std::vector<std::string> untested_kinds(const std::vector<test_request>& tested);

} // namespace troupe::sim::request_matrix
