// Steps by hand that PostgreSQL's agents force and do not name. Under pgsql and pgsqlms a replica that cannot follow
// counts as healthy. The first word of pgsqlms about a former primary is a failed stop, which costs the node. And pgsql
// asks for the lock file of each former primary, of which only the last one's may go. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// Appends to the findings. No new copy is asked for while there is no primary: any may then be the best one.
void add_postgresql_steps(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
