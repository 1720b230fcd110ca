// What the instances of resources with `promotable.by-position` report in a plan, in which every action succeeds.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

struct supposed_report {
  node_name node;
  replication::report what;
};

// The awaited results of `position`. A replica answers only if it was following the primary.
std::vector<supposed_report> supposed_positions(const cluster::state& s);

// The replicas that the plan has started, or given a new primary, catch up and become members. `plan_begin` is the last
// entry of the real log.
std::vector<supposed_report> supposed_catch_ups(const cluster::state& s, log_index plan_begin);

} // namespace troupe::supervisor
