// A resource that is a unit of systemd against what systemd on this machine says of that unit.
#pragma once

#include "tools/troupe/agent_check.hpp"

#include <set>

namespace troupe::cli {

// `resources`: the units of all resources.
void check_unit(const config::resource& r, const std::set<std::string>& resources, agent_check& out);
// Units that systemd starts here at boot although an OCF agent is to run the same.
void check_boot(const config::cluster& c, agent_check& out);

} // namespace troupe::cli
