// Replicas that run, of which none is promoted: their agents cannot agree on who is most advanced, mostly because one
// is absent that may be. Then an operator must choose, and is shown what each agent has noted of its node. Pure.
//
// Agents name their attributes after the resource ("galera-last-committed", "lsn_location-db"), and nothing else is
// known of them here: which one is the position, and how two compare, is for the operator to see.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// Other services wait for who is away while they start, and tell only their own logs. After so long that is suspected.
inline constexpr std::chrono::seconds long_start{30};

// Appends to the findings, for the services that `out` has as promoted nowhere, and the clones that do not come up.
void add_positions(cluster_status& out, const cluster::state& s, stamp now);

} // namespace troupe::console
