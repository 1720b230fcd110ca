// Secrets that the configuration names and that a node cannot read: nobody has set them, or the node came later, or has
// a new key. What needs them would not start there. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// Appends to the findings.
void add_unreadable_secrets(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
