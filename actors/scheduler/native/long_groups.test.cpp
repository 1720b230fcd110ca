// The shortcut for the wishes of long groups gives the scores of the walk, with less work.
#include "actors/scheduler/native/random_cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::long_groups_test {

using namespace native_fixture;

constexpr std::size_t never = 1'000'000;

assignment placed_with(const world& w, std::size_t long_group, bool wishes_may_forbid = false) {
  auto made = facts_of(w.log.s);
  made.known.how.long_group = long_group;
  made.known.how.wishes_may_forbid = wishes_may_forbid;
  return place(made.known, std::move(made.scores));
}

void check_same(const world& w) {
  for (const bool forbid : {false, true}) {
    const auto summed = placed_with(w, 2, forbid);
    const auto walked = placed_with(w, never, forbid);
    CHECK(summed.considered.scores == walked.considered.scores);
    for (auto u : ids_of(walked.units)) CHECK(summed.units[u].node.value == walked.units[u].node.value);
  }
}

config::cluster with_group_of(std::size_t members) {
  std::vector<config::resource> resources{plain("a"), plain("z")};
  auto all = group("g", {});
  for (std::size_t i = 0; i < members; ++i) {
    resources.push_back(plain("m" + std::to_string(1000 + i)));
    all.members.push_back(resources.back().name);
  }
  auto c = cluster_of(3, std::move(resources));
  c.groups = {all};
  return c;
}

TEST_CASE("long groups: the same scores, whatever members and other resources wish") {
  constexpr std::size_t members = 10;
  const std::vector<std::int64_t> weights{-score::limit, -600'000, -7, 3, 600'000, score::limit};
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    CAPTURE(seed);
    random_source dice(seed);
    auto c = with_group_of(members);
    auto weight = [&] { return weights[dice.below(weights.size())]; };
    auto member = [&] { return c.groups[0].members[dice.below(members)].text.c_str(); };
    c.stickiness = score{seed % 3 == 0 ? 300'000 : 1};
    for (auto n = dice.below(5); n > 0; --n) {
      const auto* who = member();
      const auto* node = c.nodes[dice.below(3)].name.text.c_str();
      c.locations.push_back(prefers(who, node, weight()));
    }
    if (seed % 2 == 0) c.colocations.push_back(with("a", "g", weight()));
    if (seed % 5 == 0) c.colocations.push_back(with("z", member(), 20));
    if (seed % 7 == 0) c.colocations.push_back(with(member(), "z", -20));
    world w(c);
    random_cluster events(seed);
    for (int round = 0; round < 3; ++round) {
      check_same(w);
      w.commit();
      events.disturb(w);
    }
  }
}

TEST_CASE("long groups: each member is asked for its wishes at most three times") {
  constexpr std::size_t members = 200;
  world w(with_group_of(members));
  w.commit();
  CHECK(placed_with(w, never).wishes_read >= members * (members - 1) / 2);
  CHECK(w.placed().chosen.wishes_read <= 3 * members);
}

} // namespace troupe::scheduler::long_groups_test
