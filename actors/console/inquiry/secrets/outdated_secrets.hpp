// Programs and containers get a secret only when they start, so a new value does not reach those that run. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/status.hpp"

namespace troupe::console {

// The state does not tell when an instance started, only when its record last changed. So the finding also ends when
// the node's daemon restarts, or when a monitor fails.
void add_outdated_secrets(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
