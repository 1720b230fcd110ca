// Adoption of resources that already run when the cluster first probes them. Probes answer in any order, and a
// resource whose probe has not answered is neither running nor stopped.
#pragma once

#include "actors/cluster/state.hpp"

#include <optional>
#include <set>

namespace troupe::supervisor {

// An online node whose probe of the resource has not answered yet.
std::optional<node_name> probing_node(const cluster::state& s, const resource_name& r);

// Resources that must not get a new assignment yet, because they are placed together with a new resource whose location
// is unknown. A failover is never held back. `found_late`: probes found these after the placement was computed.
std::set<resource_name> awaiting_adoption(const cluster::state& s, const std::set<resource_name>& found_late = {});

} // namespace troupe::supervisor
