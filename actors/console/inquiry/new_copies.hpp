// Instances of PostgreSQL that cannot follow their primary until an operator has copied its data anew. Other agents say
// that in the reason of a failure. These two do not: under pgsql and pgsqlms such a replica counts as healthy, and the
// first word of pgsqlms about a former primary is a failed stop, which costs the node. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console.hpp"

namespace troupe::console {

// Appends to the findings. Nothing is said while there is no primary: any copy may then be the best one.
void add_new_copies(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
