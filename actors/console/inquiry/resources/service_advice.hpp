// Describes replicated resources to agents/services, and adds its advice to the findings.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// A first start that takes this long may be waiting for a missing node.
inline constexpr std::chrono::seconds long_start{30};

// Needs `out.services`.
void add_service_advice(cluster_status& out, const cluster::state& s, stamp now);

} // namespace troupe::console
