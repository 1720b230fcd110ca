// A failure that is to lead to a fencing, or to nothing (on-fail).
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

static void monitor_fails(scene& c, config::consequence then) {
  REQUIRE(c.s.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", then}}) == refusal::none);
}

TEST_CASE("on-fail: fence has the node shot though nobody has tried to stop anything; block has not") {
  scene c;
  monitor_fails(c, config::consequence::usual);
  CHECK(c.look().empty());
  c.s.report("n1", {command::monitored{resource_name{"db"}, 0, true, 0, ""}});
  SUBCASE("fence") {
    monitor_fails(c, config::consequence::fence);
    CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
    REQUIRE(c.s.prove("n1", "n3") == refusal::none);
    CHECK(c.s.start("db", "n2") == refusal::none);
  }
  SUBCASE("block") {
    monitor_fails(c, config::consequence::block);
    CHECK(c.look().empty());
  }
}

TEST_CASE("on-fail: what has just died with one node takes no second one with it") {
  scene c;
  monitor_fails(c, config::consequence::fence);
  c.look_and_commit();
  c.s.prove("n1", "n3");
  c.s.run("db", "n2");
  c.pass(30s);
  c.s.report("n2", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", config::consequence::fence}});
  CHECK(c.look().empty());
  CHECK(c.why("n2") == fence_wait::broken_resource);
}

} // namespace troupe::fence_plan_test
