#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

#include <utility>

namespace troupe::operations::playthrough_test {

using namespace test;
using lines = std::vector<std::string>;

// db runs on one node. redis runs on all nodes, and is promoted on n1.
struct serving : stage {
  serving()
    : stage(with_clone()) {
    score("n1");
    settle();
    REQUIRE(held("redis", "n1")->role == config::role::promoted);
  }
  static config::cluster with_clone() {
    auto c = cluster::test::three_nodes();
    c.resources[1].clone.emplace();
    c.resources[1].target = config::role::promoted;
    c.locations = {{"db", n2, troupe::score{10}}};
    return c;
  }
  [[nodiscard]] operation_course course_of(const operations::request& what) const {
    return rehearse(s, what, {n1, "alice"}, {n1, clock}).course;
  }
};

lines actions_of(const operation_course& course) {
  lines out;
  std::uint32_t wave = 0;
  for (const auto& step : course.steps) {
    if (step.kind != supervisor::step_kind::act) continue;
    CHECK(std::exchange(wave, step.wave) < step.wave);
    out.push_back(step.text);
  }
  return out;
}

TEST_CASE("playthrough: a restart has a stop and a start") {
  const auto course = serving().course_of(restart{"db"});
  CHECK(actions_of(course) == lines{"stop db on n2", "start db on n2"});
  CHECK_FALSE(course.obstacle);
  CHECK_FALSE(course.cut);
}

TEST_CASE("playthrough: a clone restarts node by node, and the primary only if it has a successor") {
  serving c;
  const lines replicas{"stop redis on n2", "start redis on n2", "stop redis on n3", "start redis on n3"};
  const auto halted = c.course_of(restart{"redis"});
  CHECK(actions_of(halted) == replicas);
  CHECK(halted.obstacle.value().kind == cause_kind::no_promotable_replica);

  // The kernel deletes a persistent score while its instance is stopped.
  c.say(command::attributes{{{n2, command::lifetime::forever, promotion_attribute(resource_name{"redis"}), "1"}}},
        "n2");
  const auto whole = c.course_of(restart{"redis"});
  CHECK_FALSE(whole.obstacle);
  for (const auto* text : {"demote redis on n1", "stop redis on n1", "start redis on n1"})
    CHECK(std::ranges::count(whole.steps, text, &supervisor::planned_step::text) == 1);
}

} // namespace troupe::operations::playthrough_test
