// Wanted instances that are missing only because the cluster may not start them: in maintenance, or with
// managed = false. Such an instance has no assignment, so nothing waits for it. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// Needs add_services(). A clone that lacks an instance gets the state `left_alone`.
void add_unmanaged_findings(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
