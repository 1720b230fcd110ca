// Refuses resources whose container would run twice or lose its data.
#pragma once

#include "conf/toml/diagnostics.hpp"
#include "messages/config/config.hpp"
#include "messages/console/console.hpp"

#include <vector>

namespace troupe::cli {

// Whether one of the checks below may find something. If not, nobody needs to fetch the active configuration.
bool involves_containers(const config::cluster& c);

// Reads only the configuration. A fault that `active` has too is a warning, so that it blocks no other change.
std::vector<conf::finding> check_containers(const config::cluster& c, const config::cluster* active);

// Lets the agent compare each new or changed container with its image, if this machine has the image. A start repeats
// that on its node.
std::vector<conf::finding> check_images(const config::cluster& c, const config::cluster* active,
                                        const console::agent_folders& folders);

} // namespace troupe::cli
