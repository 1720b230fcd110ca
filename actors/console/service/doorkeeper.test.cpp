#include "actors/console/service/doorkeeper.hpp"

#include "actors/console/service/refusals.hpp"

#include <doctest/doctest.h>

namespace troupe::doorkeeper_test {

using namespace console;

const name_lists lists{[](std::uint32_t id) { return id == 7 ? std::optional<std::string>("alice") : std::nullopt; },
                       [](const std::string& name) { return name == "ops" ? std::optional(70U) : std::nullopt; }};

caller_known judged(std::uint32_t user, std::vector<std::uint32_t> groups, std::vector<std::string> granted) {
  return judge(lists, {{user, 1, 2, std::move(groups)}, std::move(granted)});
}

TEST_CASE("a right is given to a user by name, or to all of a group") {
  CHECK(judged(7, {}, {"alice"}).granted);
  CHECK(judged(7, {1, 70}, {"%nowhere", "%ops"}).granted);
  CHECK(judged(8, {70}, {"%ops"}).granted); // whoever he is
}

TEST_CASE("nobody else has it") {
  CHECK(!judged(7, {}, {}).granted);
  CHECK(!judged(7, {1}, {"bob", "%ops", "%alice", "%7", "7"}).granted);
  CHECK(!judged(8, {}, {"alice", ""}).granted);
}

TEST_CASE("he is called by his name and number") {
  CHECK(judged(7, {}, {}).name == "alice (7)");
  CHECK(judged(8, {}, {}).name == "unknown user (8)");
}

TEST_CASE("of many refusals a few are told, and later again") {
  refusal_limit limit;
  instant now{std::chrono::hours{1}};
  for (std::size_t i = 0; i < max_refusals_told; ++i) CHECK(limit.may_tell(now + i * std::chrono::seconds{1}));
  CHECK(!limit.may_tell(now + refusals_told_within - duration{1}));
  CHECK(limit.may_tell(now + refusals_told_within));
  CHECK(!limit.may_tell(now + refusals_told_within));
}

} // namespace troupe::doorkeeper_test
