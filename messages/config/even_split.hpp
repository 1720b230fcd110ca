// What exactly half of the voters stop under `no-quorum = "stop"`. The other half has no quorum either, and must power
// this one off before it starts an ordinary resource. To stop such a resource would protect nothing.
#pragma once

#include "messages/config/model.hpp"

namespace troupe::config {

// It accepts a proof that leaves its node running.
[[nodiscard]] bool fails_over_from_live_node(const resource& r);

// Those resources, the ones that need a ticket, and all that depend on them.
[[nodiscard]] std::set<resource_name> stopped_in_even_split(const model& m);

} // namespace troupe::config
