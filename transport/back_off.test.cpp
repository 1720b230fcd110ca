#include "transport/back_off.hpp"

#include <doctest/doctest.h>

namespace troupe::transport::back_off_test {

TEST_CASE("a reconnect pause is between half and all of its limit, however long that is") {
  using namespace std::chrono_literals;
  for (const duration limit : std::array<duration, 4>{50ms, 5s, 10s, 1h}) {
    auto pause = [&](std::byte drawn) {
      return back_off{}.next({.reconnect_min = limit, .reconnect_max = limit},
                             [&](std::span<std::byte> out) { std::ranges::fill(out, drawn); });
    };
    CHECK(pause(std::byte{0}).count() == (limit / 2).count());
    CHECK(pause(std::byte{0x33}).count() == (limit * 6 / 10).count());
    CHECK(pause(std::byte{0xff}).count() == limit.count());
  }
}

} // namespace troupe::transport::back_off_test
