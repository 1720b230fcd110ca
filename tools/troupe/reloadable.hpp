// Finds the resources that a new configuration can reload instead of restarting (actors/cluster/reload.hpp).
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Compares `next` with the active configuration, using the metadata of this machine's agents. A resource is omitted,
// and so restarted, if its agent is not installed here or the cluster's level is too low.
std::vector<resource_name> reloadable_resources(const talk_options& o, const config::cluster& next);

} // namespace troupe::cli
