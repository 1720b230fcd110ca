#include "tools/client/settle/poll.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::settle::poll_test {

TEST_CASE("poll: it checks at least once, and a wait that has no time left is a timeout") {
  int checks = 0;
  CHECK(holds_within(std::chrono::minutes{1}, [&] { return ++checks == 2; }));
  CHECK(holds_within({}, [] { return true; }));
  const auto pending = [] { return verdict{result_kind::pending}; };
  CHECK(poll_until({}, pending, {}).kind == result_kind::timeout);
}

TEST_CASE("poll: a postponed timeout does not end the wait") {
  int checks = 0;
  const auto third = [&] { return ++checks == 3 ? verdict{} : verdict{result_kind::pending}; };
  CHECK(poll_until(std::chrono::nanoseconds{1}, third, {}, [] { return true; }).reached());
}

} // namespace troupe::cli::settle::poll_test
