// Probes resources and tests fence devices on this node, without a daemon. The calls and their interpretation are the
// daemon's own. Nothing is started, stopped or switched.
#pragma once

#include "agents/environment.hpp"
#include "tools/troupe/takeover/check_results.hpp"
#include "tools/troupe/takeover/instances.hpp"

namespace troupe::cli::takeover {

struct agent_settings {
  std::string node;
  std::vector<std::string> resource_agents, fence_agents; // directories
  agents::variable_map variables;
  std::string control;  // the socket of a running trouped
  std::string commands; // the directory of crm_attribute and the other cluster commands
};

// Omits the resources that Troupe never probes on this node, and built-in addresses, which only the daemon can probe.
instance_map probe_resources(const agent_settings& here, const config::cluster& c, const std::set<std::string>& names,
                             stamp now);

// Calls `monitor`, and `status` for each target.
std::vector<device_result> test_devices(const agent_settings& here, const config::cluster& c);

} // namespace troupe::cli::takeover
