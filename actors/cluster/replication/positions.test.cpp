// The rule of is_complete(), against all small cases.
#include "actors/cluster/replication/positions.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::cluster::position_rule_test {

constexpr std::uint64_t position_count = 3;

struct world {
  std::vector<std::uint64_t> has; // by member; the first one is the last primary
  unsigned answered = 0;          // one bit for each member
  [[nodiscard]] bool is_heard(std::size_t i) const { return (answered >> i & 1U) != 0; }
};

node_name name_of(std::size_t i) {
  return node_name{"n" + std::to_string(i + 1)};
}

replication::sync_set set_of(const world& w) {
  replication::sync_set set{.promotion = log_index{1}, .last_primary = name_of(0)};
  for (std::size_t i = 0; i < w.has.size(); ++i) {
    set.members.push_back(name_of(i));
    // A number beside an error must count for nothing.
    set.positions.push_back({name_of(i), w.is_heard(i) ? w.has[i] : 0, w.is_heard(i) ? "" : "restarted"});
  }
  return set;
}

template <class Visit>
void for_each_world(std::size_t members, Visit visit) {
  world w{std::vector<std::uint64_t>(members)};
  for (bool more = true; more;) {
    if (w.has[0] == std::ranges::max(w.has))
      for (w.answered = 0; w.answered < 1U << members; ++w.answered) visit(w);
    more = std::ranges::any_of(w.has, [](std::uint64_t& digit) { return (digit = (digit + 1) % position_count) != 0; });
  }
}

TEST_CASE("a complete member has every commit that can have been confirmed") {
  std::size_t promoted_replicas = 0;
  for (std::size_t members = 1; members <= 5; ++members)
    for_each_world(members, [&](const world& w) {
      const auto confirmed = members == 1 ? w.has[0] : *std::max_element(w.has.begin() + 1, w.has.end());
      for (std::size_t i = 0; i < members; ++i) {
        if (!is_complete(set_of(w), name_of(i), 5)) continue;
        REQUIRE(w.has[i] >= confirmed);
        promoted_replicas += i > 0 ? 1U : 0U;
      }
    });
  CHECK(promoted_replicas > 1000);
}

TEST_CASE("the highest member is complete as soon as all members but one have answered") {
  for (std::size_t members = 2; members <= 5; ++members)
    for_each_world(members, [&](const world& w) {
      std::vector<std::uint64_t> answers;
      for (std::size_t i = 0; i < members; ++i)
        if (w.is_heard(i)) answers.push_back(w.has[i]);
      for (std::size_t i = 1; i < members; ++i)
        if (w.is_heard(i) && answers.size() + 1 >= members && w.has[i] == std::ranges::max(answers))
          REQUIRE(is_complete(set_of(w), name_of(i), 5));
    });
}

TEST_CASE("a node outside the set is never complete, and the last primary always") {
  auto set = set_of({{5, 5}, 0b10});
  set.positions.push_back({name_of(2), 9});
  CHECK(is_complete(set, name_of(0), 3));
  CHECK(is_complete(set, name_of(1), 3));
  CHECK_FALSE(is_complete(set, name_of(2), 3));
}

} // namespace troupe::cluster::position_rule_test
