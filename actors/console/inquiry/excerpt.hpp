// The part of a configuration that concerns one resource or group, for the questions of agents. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <set>
#include <string>

namespace troupe::console {

// `id` itself, the resources and groups that have it as their name or clone ID, and the rest of those groups. There may
// be a few more: "db-clone" selects db whether or not that is a clone, and "db:1" selects db too.
std::set<std::string> names_concerning(const config::cluster& c, const std::string& id);

// Has those resources and groups, the orders that give them a clone-min, the nodes, the fence devices, and of the
// cluster's settings only the name, the fencing policy and the default stickiness.
config::cluster excerpt_of(const config::cluster& c, const std::string& id);

} // namespace troupe::console
