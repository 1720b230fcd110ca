#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

void add_unfenced_nodes(cluster_status& out, const cluster::state& s, stamp now);

} // namespace troupe::console
