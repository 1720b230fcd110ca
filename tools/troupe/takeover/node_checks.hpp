// Runs the tests of port_test.hpp and agent_tests.hpp on the nodes, through `troupe takeover --node-check`.
//
// Agents get the variables and limits of the node's record. Their cluster commands are Pacemaker's, but work on a copy
// of the CIB, so a probe reads the current attributes and cannot change them.
#pragma once

#include "tools/troupe/takeover/check_results.hpp"
#include "tools/troupe/takeover/instances.hpp"
#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

// Nodes where trouped, or Corosync, is already active are left out, because it has the port.
std::vector<port_result>
test_ports_on_nodes(const session& s, std::map<std::string, std::vector<config::address>> addresses, bool for_corosync);
instance_map probe_on_nodes(const session& s, const config::cluster& c, const std::set<std::string>& resources,
                            const std::string& cib);
std::vector<device_result> test_devices_on_nodes(const session& s, const config::cluster& c, const std::string& cib);

// The other end. Reads the request from `directory`, and prints the results.
void answer_node_check(const std::string& directory);

} // namespace troupe::cli::takeover
