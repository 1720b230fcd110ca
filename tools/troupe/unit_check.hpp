// A resource that is a unit of systemd against what systemd on this machine says of that unit.
#pragma once

#include "tools/troupe/agent_check.hpp"

#include <set>

namespace troupe::cli {

// `resources`: the units of all resources.
void check_unit(const config::resource& r, const std::set<std::string>& resources, agent_check& out);
// What this machine starts outside the cluster: the resources' own units, and those that an OCF agent also runs.
// The latter were reported already for the resources of `known`, which may be null.
void check_boot(const config::cluster& c, const config::cluster* known, agent_check& out);

} // namespace troupe::cli
