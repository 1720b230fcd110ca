// What `status` says about an operator request besides its stored fields. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/status.hpp"

namespace troupe::console {

// Sets `version` and `effect` in the directives of `out`.
void add_request_effects(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
