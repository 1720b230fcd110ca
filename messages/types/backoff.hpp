// Exponential backoff. The simulator's judges compute their own, so that they notice a mistake here.
#pragma once

#include <cstdint>
#include <type_traits>

namespace troupe {

// min(first * 2^doublings, limit), without overflow. `first` is not negative.
template <class Duration>
[[nodiscard]] constexpr Duration backoff_delay(Duration first, std::uint32_t doublings,
                                               std::type_identity_t<Duration> limit) {
  auto delay = first < limit ? first : limit;
  for (; doublings > 0 && delay > Duration{}; --doublings) {
    if (delay >= limit - delay) return limit;
    delay *= 2;
  }
  return delay;
}

// For a caller that stores the last delay instead of a count.
template <class Duration>
[[nodiscard]] constexpr Duration next_backoff(Duration last, std::type_identity_t<Duration> limit) {
  return backoff_delay(last, 1, limit);
}

} // namespace troupe
