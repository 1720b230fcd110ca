// Brings old records into the form that the kernel expects, and a provisional state into the one that is logged.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::migrate {

inline constexpr std::uint32_t cluster_time_level = 6;
inline constexpr std::uint32_t claims_level = 10; // requests have origins, and records are removed with their objects
inline constexpr std::uint32_t newest_request_level = 11;
inline constexpr std::uint32_t outages_level = 12;

// Call it before the kernel applies a command: it recognizes the standby of a site by the versions of records.
void convert_snapshot(cluster::state& s);

// Removes what the levels below claims_level have left behind. Returns the records that it has changed.
std::vector<cluster::record_key> remove_leftovers(cluster::state& s);

// Raises the level in the next entry. A replay may have missed an action, so nothing stays open, and all nodes probe.
void convert_to_known_level(cluster::state& s, stamp now);

} // namespace troupe::migrate
