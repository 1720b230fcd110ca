// What a resource that can run nowhere is missing, so that `status` can list it under the real cause. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// Sets needs_resource and needs_node of the services in `out`. One that cannot be promoted gets needs_resource too.
void add_missing_needs(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
