// Tests the cluster's port before a daemon listens on it. All nodes run this at the same time. Each sends a message to
// every address of the others, and reports the messages that it has received.
#pragma once

#include "tools/troupe/takeover/check_results.hpp"

namespace troupe::cli::takeover {

inline constexpr std::chrono::seconds port_test_timeout{20}; // includes the time between the nodes' logins

struct port_test {
  std::map<std::string, std::vector<config::address>> addresses; // of all nodes that take part
  std::vector<config::address> listen;
  bool tcp = true; // UDP is always tested
};

// Throws step_failure if it cannot listen.
std::vector<port_result> run_port_test(const std::string& self, const port_test& test,
                                       duration timeout = port_test_timeout);

} // namespace troupe::cli::takeover
