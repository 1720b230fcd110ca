#include "messages/types/backoff.hpp"

#include "messages/types/time.hpp"

#include <doctest/doctest.h>

namespace troupe::backoff_test {

TEST_CASE("backoff: the delay doubles up to its limit") {
  for (int first = 0; first < 10; ++first)
    for (int limit = 0; limit < 20; ++limit) {
      CHECK(next_backoff(first, limit) == std::min(2 * first, limit));
      for (std::uint32_t n = 0; n < 6; ++n) CHECK(backoff_delay(first, n, limit) == std::min(first << n, limit));
    }
}

TEST_CASE("backoff: no count or limit overflows") {
  constexpr auto longest = duration::max();
  CHECK(backoff_delay(duration{1}, 62, longest).count() == std::int64_t{1} << 62);
  CHECK(backoff_delay(duration{1}, 63, longest).count() == longest.count());
  CHECK(next_backoff(longest, longest).count() == longest.count());
  CHECK(backoff_delay(std::chrono::seconds{2}, UINT32_MAX, std::chrono::minutes{1}).count() == 60);
  CHECK(backoff_delay(duration{}, UINT32_MAX, longest).count() == 0);
}

} // namespace troupe::backoff_test
