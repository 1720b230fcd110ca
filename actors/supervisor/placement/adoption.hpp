// Adoption of resources that already run when the cluster first probes them. Probes answer in any order, and a
// resource whose probe has not answered is neither running nor stopped.
#pragma once

#include "actors/cluster/state.hpp"

#include <optional>
#include <set>

namespace troupe::supervisor {

// An online node whose probe of the resource has not answered yet.
std::optional<node_name> probing_node(const cluster::state& s, const resource_name& r);

// A node that has never joined may run the resource, which therefore gets no first assignment: the probe would find it
// in the wrong place. A clone waits only until that node is lost, because its other instances can start then.
bool waits_for_new_node(const cluster::state& s, const resource_name& r);

// The cluster cannot continue without this node, which it has not seen yet, and declares it lost after boot-grace.
// False if the node has only to probe resources that nothing needs to run.
bool is_awaited(const cluster::state& s, const node_name& node);

// Resources that must not get a new assignment yet, because they are placed together with a new resource whose location
// is unknown. A failover is never held back. `found_late`: the placement was computed without a probe or tracking
// result of these.
std::set<resource_name> awaiting_adoption(const cluster::state& s, const std::set<resource_name>& found_late = {});

} // namespace troupe::supervisor
