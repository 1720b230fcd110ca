// Replicas that run, of which none is promoted: their agents cannot agree on who is most advanced, mostly because one
// is away that may be. Then an operator must choose, and is shown what each agent has noted of its node. Pure.
//
// Agents name their attributes after the resource ("galera-last-committed", "lsn_location-db"), and nothing else is
// known of them here: which one is the position, and how two compare, is for the operator to see.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console.hpp"

namespace troupe::console {

// Appends to the findings, for the services that `out` has as promoted nowhere.
void add_positions(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
