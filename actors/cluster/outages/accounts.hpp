// The outages as readers get them.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

inline constexpr std::size_t max_status_outages = 8;

// Oldest first. `now` is cluster time.
[[nodiscard]] std::vector<outages::account> all_outages(const state& s, stamp now);
// The newest unplanned ones, and the newest failover if it is older.
[[nodiscard]] std::vector<outages::account> recent_outages(const state& s, stamp now);
// The totals include the outages that are going on.
[[nodiscard]] std::vector<outages::availability> availabilities(const state& s, stamp now);

[[nodiscard]] bool is_in_outage(const state& s, const resource_name& resource);

} // namespace troupe::cluster
