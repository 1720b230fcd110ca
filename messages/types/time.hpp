// Two clocks, two types. `instant` is a node's own monotonic clock (virtual in the simulator): time-outs, silence,
// back-off. `stamp` is a date in milliseconds since 1970, also before it: what a calendar shows, or cluster time, which
// the log counts (actors/cluster/ledger/cluster_clock.hpp). Neither has a now(): time is handed in.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace troupe {

using duration = std::chrono::nanoseconds;

struct monotonic {
  using duration = troupe::duration;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<monotonic>;
  static constexpr bool is_steady = true;
};
using instant = monotonic::time_point;

using stamp = std::chrono::sys_time<std::chrono::milliseconds>;

// From one date to the other, at most a millennium either way: what others say is a date may be anything. A `duration`
// holds less than three centuries, so it is made of this only within bounds.
inline constexpr stamp::duration millennium = std::chrono::hours{24} * 365'250;
constexpr stamp::duration span(stamp from, stamp to) {
  std::int64_t apart = 0;
  bool beyond = __builtin_sub_overflow(to.time_since_epoch().count(), from.time_since_epoch().count(), &apart);
  if (beyond) return from < to ? millennium : -millennium;
  return std::clamp(stamp::duration{apart}, -millennium, millennium);
}
constexpr duration span_within(stamp from, stamp to, stamp::duration least, stamp::duration most) {
  return std::clamp(span(from, to), least, most);
}

} // namespace troupe
