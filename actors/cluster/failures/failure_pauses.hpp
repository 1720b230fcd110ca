// When a failed start or promotion is old enough to be tried again at the cost of healthy resources.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::cluster {

inline constexpr std::uint32_t tries_before_giving_way = 3;
inline constexpr std::uint32_t max_disturbing_tries = 12; // on all nodes, until the resource has been healthy again
inline constexpr std::chrono::seconds first_failure_pause = std::chrono::minutes{5};
inline constexpr std::chrono::seconds longest_failure_pause = std::chrono::hours{24};

inline std::uint32_t failed_tries(const failures& f) {
  return std::max(f.failed_starts, f.failed_promotes);
}

// `failure-timeout` has reset the fail count, and only the failed starts are remembered.
inline bool has_expired(const failures& f) {
  return f.count == 0 && f.failed_starts > 0;
}

inline stamp failure_pause_end(const failures& f) {
  const auto doublings = std::max(failed_tries(f), tries_before_giving_way) - tries_before_giving_way;
  return f.last + backoff_delay(first_failure_pause, doublings, longest_failure_pause);
}

// The placement may change then, although no record does.
inline std::optional<stamp> next_failure_pause_end(const state& s) {
  std::optional<stamp> first;
  for (const auto& [key, f] : s.all<failure_key>())
    if (const auto end = failure_pause_end(f.value); failed_tries(f.value) > 0 && end > s.now())
      first = std::min(first.value_or(end), end);
  return first;
}

} // namespace troupe::cluster
