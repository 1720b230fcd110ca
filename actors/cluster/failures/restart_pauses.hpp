// How long a start waits after failures in a row on its node, and when such a row is over.
#pragma once

#include "messages/command/records.hpp"
#include "messages/types/backoff.hpp"

namespace troupe::cluster {

inline constexpr duration first_restart_pause = std::chrono::milliseconds{500};
inline constexpr duration longest_restart_pause = std::chrono::seconds{30};
inline constexpr duration proves_well = std::chrono::seconds{10}; // without a failure, after its pause

inline duration restart_pause(std::uint32_t in_a_row) {
  if (in_a_row < 2) return {};
  return backoff_delay(first_restart_pause, in_a_row - 2, longest_restart_pause);
}

// So who dies once a month is back at once each time. A start or promotion that fails, however slowly, ends no row.
inline bool has_been_well(const failures& f, stamp now) {
  return f.failed_starts == 0 && f.failed_promotes == 0 && now >= f.last + restart_pause(f.in_a_row()) + proves_well;
}

} // namespace troupe::cluster
