// What `status` says about the resources with `promotable.by-position`.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/status.hpp"

namespace troupe::console {

inline constexpr std::size_t max_shown_sync_sets = 256;

// Call it after add_services().
void add_sync_sets(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
