// The rule for the lag of a replica. The kernel applies it to switchovers and to fallen scores, so a change needs a
// new level.
#pragma once

#include <cstdint>

namespace troupe::cluster {

// Scores only rank instances, and each agent has its own scale. The widest gap that Debian's agents leave between a
// primary and a replica that is known to be current is that of pgsql: 1000 and 100.
inline constexpr std::int32_t max_primary_score_ratio = 10;

constexpr bool is_far_behind(std::int32_t replica_score, std::int32_t primary_score) {
  return std::int64_t{replica_score} * max_primary_score_ratio < primary_score;
}

} // namespace troupe::cluster
