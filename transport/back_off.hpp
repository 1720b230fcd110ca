// Time between attempts: doubles from reconnect_min to reconnect_max, each jittered to between half and all of it, so
// that nodes that lost each other at one moment do not come back in step.
#pragma once

#include "messages/types/backoff.hpp"
#include "transport/link_context.hpp"

#include <algorithm>

namespace troupe::transport {

class back_off {
public:
  duration next(const link_timing& t, const fill_random& random) {
    auto whole = std::clamp(next_, t.reconnect_min, t.reconnect_max);
    next_ = next_backoff(whole, duration::max()); // the limits may change before the next call
    std::array<std::byte, 4> drawn{};
    random(drawn);
    constexpr std::uint64_t range = 0xffffffff;
    const std::uint64_t share = get_le<std::uint32_t>(drawn, 0);
    const auto half = static_cast<std::uint64_t>((whole / 2).count());
    const auto jitter = half / range * share + half % range * share / range; // half * share can overflow
    return duration{static_cast<duration::rep>(half + jitter)};
  }
  void reset() { next_ = {}; }

private:
  duration next_{};
};

} // namespace troupe::transport
