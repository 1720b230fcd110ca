// Operations in the answers to `troupe status` and `troupe operation`. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// `now` is cluster time.
operation_list list_operations(const cluster::state& s, log_index only, stamp now);
void add_operations(cluster_status& out, const cluster::state& s, stamp now);

} // namespace troupe::console
