// The parameter `network-fencing` of fence_azure_arm. With it the agent reports "off" as soon as the machine's network
// is blocked. The machine may still run then, and write to its disks.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <string_view>

namespace troupe::agents::fence {

// Why the agent gives no power proof with these parameters. Empty if network fencing is not enabled.
std::string network_fencing_problem(std::string_view agent, const config::parameters& params);

// The agent only tests whether the parameter is present, so even the value "false" would enable network fencing.
void drop_disabled_network_fencing(config::parameters& params);

} // namespace troupe::agents::fence
