// A plan repeats only the work that a wave requires, and is the same as if it repeated all of it.
#include "actors/scheduler/native/random_cluster.hpp"
#include "actors/supervisor/actions/plan.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::plan_work_test {

namespace fixture = scheduler::native_fixture;

plan checked_plan(const cluster::state& s, plan_question asked) {
  auto made = make_plan(s, asked, node_name{"n2"});
  asked.incremental = false;
  const auto full = make_plan(s, asked, node_name{"n2"});
  CHECK(made.steps == full.steps);
  CHECK(made.waits == full.waits);
  CHECK(made.others == full.others);
  return made;
}

cluster::state running_group(std::size_t members) {
  std::vector<config::resource> resources;
  auto all = fixture::group("web", {});
  for (std::size_t i = 0; i < members; ++i) {
    resources.push_back(fixture::plain("ip" + std::to_string(100 + i)));
    all.members.push_back(resources.back().name);
  }
  auto c = fixture::cluster_of(3, std::move(resources));
  c.groups = {all};
  c.locations = {fixture::prefers("web", "n1", 100)};
  return checked_plan(fixture::world(c).log.s, {}).after;
}

plan move_of_group(std::size_t members) {
  return checked_plan(running_group(members), {.standby = {node_name{"n1"}}});
}

plan removal_of_group(std::size_t members) {
  return checked_plan(running_group(members), {.configuration = fixture::cluster_of(3, {})});
}

TEST_CASE("the work to plan the move of a group is linear in its size") {
  const auto small = move_of_group(10);
  const auto large = move_of_group(60);
  CHECK(large.steps.size() == 3 * 60); // place, stop and start
  CHECK(large.placements == small.placements);
  CHECK(large.examined <= 7 * small.examined);
}

TEST_CASE("the work to plan the removal of a group is linear in its size") {
  const auto small = removal_of_group(10);
  const auto large = removal_of_group(60);
  REQUIRE(large.steps.size() == 60);
  CHECK(large.steps.front().resource.text == "ip159");
  CHECK(large.steps.back().wave == 60);
  CHECK(large.examined <= 7 * small.examined);
}

TEST_CASE("an incremental plan equals a full one in random clusters") {
  for (std::uint64_t seed = 0; seed < 150; ++seed) {
    CAPTURE(seed);
    fixture::random_cluster made(seed, 20, true);
    fixture::world w(made.make());
    for (int round = 0; round < 3; ++round) {
      w.log.s = checked_plan(w.log.s, {}).after;
      w.log.clock = std::max(w.log.clock, w.log.s.now());
      checked_plan(w.log.s, {.standby = {node_name{"n1"}}});
      made.disturb(w);
    }
  }
}

} // namespace troupe::supervisor::plan_work_test
