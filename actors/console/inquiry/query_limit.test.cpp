#include "actors/console/inquiry/query_limit.hpp"

#include <doctest/doctest.h>

namespace troupe::console::query_limit_test {

TEST_CASE("a query keeps its place until its last copy is gone") {
  const query_limit limit(2);
  const auto same_limit = limit; // NOLINT(performance-unnecessary-copy-initialization): the copy is under test
  const auto has_room = [&] { return limit.take() != nullptr; };
  auto first = limit.take();
  const auto second = same_limit.take();
  REQUIRE((first && second));
  CHECK_FALSE(has_room());
  auto copy = first;
  first.reset();
  CHECK_FALSE(has_room());
  copy.reset();
  CHECK(has_room());
}

} // namespace troupe::console::query_limit_test
