// Finds a time in which the whole cluster had no quorum, from the absences that its voters reported when they joined.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// Longer is taken for a wrong clock.
inline constexpr outages::span longest_age = std::chrono::days{365};

// The dates of such a gap, if `node` has neither joined nor reported since. The gap is long enough for a node to stop
// its resources.
[[nodiscard]] std::optional<outages::absence> unheard_since_gap(const state& s, const node_name& node);

[[nodiscard]] std::optional<outages::absence> latest_quorum_gap(const state& s);
// It has ended within `boot-grace`, so nodes may still be booting.
[[nodiscard]] bool is_recent(const state& s, const outages::absence& gap);

} // namespace troupe::cluster::outage_rules
