// Decides which failed tests of ports and fence devices are reasons to refuse. Pure.
#pragma once

#include "tools/troupe/takeover/cib_state.hpp"

namespace troupe::cli::takeover {

struct check_verdict {
  std::vector<blocker> blockers;
  std::vector<std::string> warnings; // only redundancy is lost
};

// One device, called on `node`, for one target.
struct device_result {
  std::string device, node, target;
  std::string error; // empty: it works
};
// A blocker for each node that has devices, but no fencing level that works from another node.
check_verdict judge_devices(const config::cluster& c, const std::vector<device_result>& results);

// One address of `node`, for one sender.
struct port_result {
  std::string node, sender;
  config::address address;
  bool udp = false, tcp = false; // the test message has arrived, or the protocol is not needed
};
// A blocker for each node that another node cannot reach at any address.
check_verdict judge_ports(const std::vector<port_result>& results, bool for_corosync);

} // namespace troupe::cli::takeover
