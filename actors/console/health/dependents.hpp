// Which resources can go down because others are stopped or demoted. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <set>

namespace troupe::console {

// Includes `stopped`. The configuration does not say which resource sets an attribute or satisfies a track, so a
// resource with such a condition counts as a dependent of every other one. Any resource may depend on a guest.
// An order with alternatives does not count while enough of them are `running`.
[[nodiscard]] std::set<resource_name> possible_dependents(const config::cluster& c,
                                                          const std::set<resource_name>& stopped,
                                                          const std::set<resource_name>& running = {});

} // namespace troupe::console
