// Findings about healthy instances: those that were adopted, and those that are being reloaded.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

void add_instance_findings(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
