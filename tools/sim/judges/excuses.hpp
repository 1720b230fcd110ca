// Which resources a request of an operator can affect.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <map>
#include <set>

namespace troupe::sim {

using resource_names = std::set<std::string>;

// These resources, and all that a group, an order or a mandatory colocation ties to them, in either direction: a
// dependent that cannot stop also blocks the restart of what it depends on.
[[nodiscard]] resource_names tied_to(const config::cluster& c, resource_names resources);

// The resources whose stop waits for one of these, through groups and mandatory, symmetrical orders.
[[nodiscard]] resource_names ordered_before(const config::cluster& c, const resource_names& resources);

// The resources that the operators' present requests may stop, move or keep from starting.
[[nodiscard]] resource_names affected_by_requests(const cluster::state& s);

} // namespace troupe::sim
