// What will not run whatever the probes find: it is to be stopped, or needs something that is. A node looks for these
// last. Pure.
//
// Only what the configuration says outright counts: mandatory orders and colocations, and the order of a group. Whoever
// is missed here is looked for too soon, and no more.
#pragma once

#include "messages/config/config.hpp"

#include <set>

namespace troupe::resource {

std::set<resource_name> kept_down(const config::cluster& c, std::set<resource_name> stopped);

} // namespace troupe::resource
