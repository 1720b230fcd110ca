// Where level 12 differs from ../outages.test.cpp.
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/outage_site.hpp"

namespace troupe::outages_test {

TEST_CASE("outages at level 12: after a power cut, a node that stays off has served nothing") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone, 12);
  for (const auto* name : {"n1", "n2", "n3"}) c.run("solo", name);
  c.pass(1min);
  c.lack_quorum(20min, true);
  for (const auto* name : {"n2", "n3"}) c.boot(name, 2, c.clock - 20min);
  c.run("solo", "n2");
  CHECK(c.of("solo").unplanned == outages::totals{1, 20min});
  c.pass(10s);
  c.operator_says(command::directive{.kind = directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot});
  c.fence("n1");
  CHECK(c.of("db").unplanned.downtime == 9s + 20min + 10s);
}

TEST_CASE("outages at level 12: a power cut counts for a clone that the last node to join did not run") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone, 12);
  for (const auto* name : {"n2", "n3"}) c.run("solo", name);
  c.pass(1min);
  c.lack_quorum(20min, true);
  for (const auto* name : {"n2", "n1"}) c.boot(name, 2, c.clock - 20min);
  c.run("solo", "n1");
  CHECK(c.of("solo").unplanned == outages::totals{1, 20min});
}

TEST_CASE("outages at level 12: a resource serves while the instance that it must run with is starting") {
  auto with_proxy = shop();
  with_proxy.resources[3].clone.emplace();
  with_proxy.colocations.push_back({.what = "web", .what_role = {}, .with = "solo", .with_role = {}});
  site c(with_proxy, 12);
  c.run("solo", "n1");
  c.crash("solo", "n1");
  c.halt("solo", "n1");
  REQUIRE(c.of("app").is == outages::service_state::down);
  REQUIRE(c.start("solo", "n1") == refusal::none);
  c.report("n1", {command::monitored{resource_name{"app"}, 0, true, 0}});
  CHECK(c.of("app").is == outages::service_state::serving);
}

TEST_CASE("outages at level 12: a stop without quorum is recorded when quorum returns") {
  site c(shop(), 12);
  const auto lost = c.clock;
  c.pass(5min);
  c.say(command::node_joined{node_name{"n1"}, c.node("n1").machine, c.node("n1").boot_mark, c.session("n1"),
                             known_level, lost});
  c.report("n1", {command::probed{resource_name{"db"}, 0, command::finding::not_held, 7, {.served_until = lost + 6s}}});
  CHECK(c.only().what.why.kind == cause_kind::no_quorum);
  CHECK(c.only().downtime() == 5min - 6s);
}

TEST_CASE("outages at level 12: one that is found after a time without quorum includes that time") {
  site c(shop(), 12);
  c.run("vip", "n1");
  c.pass(1min);
  for (const bool was_off : {true, false}) { // with a moment of quorum in between
    c.lack_quorum(5min, was_off);
    c.pass(1s);
  }
  const char* resource = "db";
  auto unnoticed = 0s; // a restarted leader has forgotten an earlier silence
  SUBCASE("the leader has only just begun to listen") {
    unnoticed = 9s;
    c.silence("n1", 3s);
  }
  SUBCASE("the lease lapses") {
    unnoticed = 3s;
    resource = "vip";
    for (const auto* voter : {"n2", "n3"}) test::lapse(c, "n1", voter);
  }
  SUBCASE("the node has rebooted twice") {
    c.boot("n1", 2, c.clock - 10s);
  }
  SUBCASE("a new daemon finds the resource stopped") {
    c.restart_daemon("n1", 10s);
    c.probe("n1", "db");
  }
  SUBCASE("a new daemon finds the address, which has had no lease") {
    resource = "vip";
    c.restart_daemon("n1", 10s);
    CHECK(c.of("vip").is == outages::service_state::serving);
    CHECK(c.of("db").unplanned.count == 0);
  }
  SUBCASE("the leader stops the resource before a new daemon joins") {
    resource = "app";
    c.stop("app", "n1");
    c.restart_daemon("n1", 10s);
  }
  CHECK(c.of(resource).unplanned == outages::totals{1, 10min + 2s + unnoticed});
  CHECK(c.all().front().what.doubt == uncertainty::estimated_begin);
}

TEST_CASE("outages at level 12: one that begins after a time without quorum does not include it") {
  site c(shop(), 12);
  c.lack_quorum(5min);
  c.pass(4s);
  SUBCASE("the node has reported since") {
    c.run("vip", "n1");
    c.pass(4s);
    for (const auto* voter : {"n2", "n3"}) test::lapse(c, "n1", voter);
    CHECK(c.only().downtime() == 3s);
  }
  SUBCASE("the leader has heard it since") {
    c.pass(4s);
    c.silence("n1", 4s);
    CHECK(c.only().downtime() == 4s);
  }
  CHECK(c.only().what.doubt != uncertainty::estimated_begin);
}

TEST_CASE("outages at level 12: a report that waited for quorum does not hide that a lease ended without it") {
  site c(shop(), 12);
  c.run("vip", "n1");
  c.start("solo", "n1");
  c.pass(1min);
  c.lack_quorum(9s);
  c.done("solo", "n1");
  for (const auto* voter : {"n2", "n3"}) test::lapse(c, "n1", voter);
  CHECK(c.of("vip").unplanned == outages::totals{1, 9s});
}

TEST_CASE("outages at level 12: a node that was online tells a restarted leader when quorum was lost") {
  site c(shop(), 12);
  c.lack_quorum(0s, true);
  c.boot("n3", 1, c.clock - 5min);
  c.pass(3s);
  c.silence("n1", 3s);
  CHECK(c.only().downtime() == 9s + 5min + 3s);
}

TEST_CASE("outages at level 12: the times without quorum are bounded") {
  site c(shop(), 12);
  for (std::size_t i = 0; i < outages::max_quorum_gaps + 2; ++i) c.lack_quorum(1s);
  CHECK(c.s.all<quorum_gap_key>().size() == outages::max_quorum_gaps);
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
  CHECK(c.operator_says(command::quorum_regained{1s}) == refusal::not_its_own);
}

TEST_CASE("outages at level 12: a stop of what was down already is not planned") {
  site c(shop(), 12);
  c.stop("app", "n1");
  CHECK(c.only().what.is_planned());
  c.pass(1s);
  c.silence("n1", 4s);
  CHECK(c.only().what.why.kind == cause_kind::node_lost);
  CHECK(c.of("app").unplanned == outages::totals{1, 4s});
  CHECK(c.of("app").planned == outages::totals{});
  CHECK(c.notices() == words{"began 1"});
}

TEST_CASE("outages at level 12: a move whose target is lost is not planned") {
  site c(shop(), 12);
  c.request(directive_kind::standby, "n1");
  for (const auto* resource : {"app", "db"}) c.halt(resource, "n1");
  c.run("db", "n3");
  c.start("app", "n3");
  c.pass(5s);
  c.silence("n3", 4s);
  CHECK(c.only().what.why.kind == cause_kind::node_lost);
  CHECK(c.only().what.down == 2);
  CHECK(c.notices() == words{"began 1"});
}

TEST_CASE("outages at level 12: a requested stop is none, also for what depends on it") {
  site c(shop(), 12);
  c.request(directive_kind::target_role, "db", config::role::stopped);
  c.halt("app", "n1");
  c.halt("db", "n1");
  c.request(directive_kind::target_role, "db", config::role::started);
  c.run("db", "n1");
  CHECK(c.all().empty());
  c.start("app", "n1");
  SUBCASE("a start fails") {
    c.done("app", "n1", act_end::failed, 1);
  }
  SUBCASE("a start is rejected") {
    c.done("app", "n1", act_end::not_run, 5);
  }
  c.pass(31s);
  CHECK(c.only().what.why.kind == cause_kind::first_start);
  CHECK(c.notices() == words{"overdue 1"});
}

TEST_CASE("outages at level 12: the planner's reason is derived from the requests") {
  site c(shop(), 12);
  c.request(directive_kind::standby, "n1");
  c.halt("app", "n1");
  CHECK(c.only().what.why.kind == cause_kind::standby);
}

TEST_CASE("outages at level 12: one in progress goes on at level 13") {
  site c(shop(), 12);
  c.run("solo", "n2");
  c.crash("app", "n1", 2s);
  c.pass(5s);
  REQUIRE(c.operator_says(command::level_set{13}) == refusal::none);
  c.pass(3s);
  c.halt("app", "n1");
  c.run("app", "n1");
  CHECK(c.only().downtime() == 10s);
  CHECK(c.of("app").unplanned == outages::totals{1, 10s});
  c.silence("n2", 20s); // since before the raise
  CHECK(c.of("solo").unplanned == outages::totals{1, 3s + 5s});
  c.pass(20s);
  CHECK(c.notices() == words{"began 1", "began 2", "ended 1"});
}

} // namespace troupe::outages_test
