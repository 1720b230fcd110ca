// A daemon up to level 9 does not decide which resources a new configuration reloads instead of restarting.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Compares `next` with the active configuration, using the metadata of this machine's agents. Empty for a newer daemon.
std::vector<resource_name> reloadable_resources(const talk_options& o, const config::cluster& next);

} // namespace troupe::cli
