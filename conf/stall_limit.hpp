// How long a node may answer without making progress before it is treated as unreachable.
#pragma once

#include "conf/timers.hpp"

namespace troupe::conf {

// A backup freezes a filesystem for some seconds, however small `tolerate` is.
inline constexpr duration tolerated_freeze = std::chrono::seconds{10};

[[nodiscard]] constexpr duration stall_limit(const timers& t) {
  return tolerated_freeze + t.lost_alone;
}

} // namespace troupe::conf
