// What is done after a failure that is not to be answered by a restart (on-fail).
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::ready_test {

TEST_CASE("on-fail: what is blocked waits for a cleanup, then it is stopped and started again") {
  planned c(of({plain("db")}));
  c.assign("db", {"n1"});
  c.settle();
  c.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", config::consequence::block}});
  c.note();
  CHECK(c.go().empty());
  CHECK(c.waits("db") == hold::not_touched);
  c.operator_says(command::cleanup{resource_name{"db"}, {}});
  c.note();
  CHECK(c.settle() == lines{"stop db n1", "start db n1"});
}

TEST_CASE("on-fail: a stop that was planned before the failure does not end the block") {
  auto db = plain("db");
  db.monitors.emplace_back().interval = std::chrono::seconds{10};
  db.monitors.back().on_fail = config::consequence::block;
  planned c(of({db}));
  c.assign("db", {"n1"});
  c.settle();
  c.assign("db", {});
  const auto due = c.ready.take(c.s);
  REQUIRE(due.size() == 1);
  REQUIRE(due[0].steps.size() == 1);
  c.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", config::consequence::block}});
  CHECK(c.say(due[0].steps[0].what) == refusal::stale_if);
}

} // namespace troupe::supervisor::ready_test
