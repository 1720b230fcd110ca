#include "actors/supervisor/upgrade/level_raise.hpp"

#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/supervisor/upgrade/testing.hpp"

namespace troupe::supervisor::upgrade_test {

using namespace std::chrono_literals;

TEST_CASE("level raise: the day begins when the last node is upgraded") {
  upgrading c;
  c.start_daemon("n1");
  c.start_daemon("n2");
  c.clock += 3 * day;
  CHECK(c.obstacle() == raise_obstacle::not_upgraded);
  c.start_daemon("n3");
  c.clock += day - 1ms;
  CHECK(c.obstacle() == raise_obstacle::too_early);
  c.clock += 1ms;
  CHECK(c.obstacle() == raise_obstacle::none);
  CHECK(plan_raise(c.s, c.clock).is_empty());

  c.step(command::level_set{known_level});
  CHECK_FALSE(c.timer.due());
  CHECK(c.s.find(cluster::cluster_attribute_key(cluster::level_raise_attribute)) == nullptr);
}

TEST_CASE("level raise: restarts and new leaders do not delay it") {
  upgrading c;
  c.upgrade_all();
  const auto due = c.clock + day;
  for (const auto* name : {"n1", "n2", "n3", "n1", "n2"}) {
    c.clock += 4h;
    c.timer = raise_timer(day);
    c.observe();
    c.start_daemon(name);
    CHECK(stored_raise_time(c.s) == due);
  }
}

TEST_CASE("level raise: a downgrade starts the day again") {
  upgrading c;
  c.upgrade_all();
  c.clock += 2 * day;
  SUBCASE("the leader sees it") {
    c.start_daemon("n2", known_level - 1);
    CHECK(c.obstacle() == raise_obstacle::not_upgraded);
    c.start_daemon("n2");
  }
  SUBCASE("no daemon of the new version sees it") {
    c.join_unobserved("n2", known_level - 1);
    c.join_unobserved("n2");
    CHECK(c.obstacle() == raise_obstacle::too_early);
    c.timer = raise_timer(day);
    c.observe();
  }
  CHECK(stored_raise_time(c.s) == c.clock + day);
}

TEST_CASE("level raise: the time that a node is offline does not count") {
  upgrading c;
  c.upgrade_all();
  c.clock += 10h;
  c.lose_n3();
  c.clock += 3 * day;
  CHECK(c.obstacle() == raise_obstacle::node_offline);
  SUBCASE("with the same leader") {}
  SUBCASE("with a leader that has started meanwhile") {
    c.timer = raise_timer(day);
    c.step(command::tick{});
  }
  c.start_daemon("n3");
  CHECK(stored_raise_time(c.s) == c.clock + 14h);
}

TEST_CASE("level raise: every value but false holds the level") {
  upgrading c;
  c.upgrade_all();
  c.clock += day;
  for (const auto* value : {"true", "yes", "ture", ""}) {
    c.hold(value);
    CHECK(c.obstacle() == raise_obstacle::held);
  }
  c.hold("false");
  CHECK(c.obstacle() == raise_obstacle::none);
  c.hold("true");
  CHECK(c.operator_says(command::level_set{known_level}) == refusal::none);
}

TEST_CASE("level raise: it waits for maintenance and for other work") {
  upgrading c;
  c.upgrade_all();
  c.clock += day;
  c.step(command::directive{.kind = command::directive_kind::maintenance, .subject = "n2"});
  CHECK(c.obstacle() == raise_obstacle::maintenance);
  c.step(command::directive{.kind = command::directive_kind::maintenance, .subject = "n2", .lifted = true});
  CHECK(c.obstacle() == raise_obstacle::none);
  c.step(command::directive{.kind = command::directive_kind::standby, .subject = "n1"});
  CHECK(plan_raise(c.s, c.clock).is_busy);
}

TEST_CASE("level raise: a damaged attribute starts the day again") {
  upgrading c;
  c.upgrade_all();
  for (const auto* value : {"", "0", "soon", "0 for session 1"}) {
    const auto key = cluster::cluster_attribute_key(cluster::level_raise_attribute);
    REQUIRE(c.say(command::attributes{{{{}, key.lasts, key.name, value}}}) == refusal::none);
    CHECK(c.obstacle() == raise_obstacle::too_early);
  }
}

} // namespace troupe::supervisor::upgrade_test
