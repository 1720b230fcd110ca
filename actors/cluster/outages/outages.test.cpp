// The promises of docs/reference/outages.md, and those of alerts.md that the kernel decides.
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/outage_site.hpp"
#include "actors/cluster/testing/tracking.hpp"

namespace troupe::outages_test {

TEST_CASE("outages: a lost node is one outage, from the last contact until the last resource serves") {
  site c;
  c.run("solo", "n1");
  c.pass(1min);
  CHECK(c.all().empty());
  c.silence("n1", 4s);
  CHECK(c.only().what.doubt == uncertainty::not_fenced);
  c.pass(2s);
  c.fence("n1");
  c.run("db", "n2");
  c.run("solo", "n3");
  c.start("app", "n2");
  c.pass(3s);
  CHECK_FALSE(c.only().what.is_over());
  CHECK(c.of("app").unplanned.downtime == 9s);
  c.done("app", "n2");
  c.pass(1min);
  const auto a = c.only();
  CHECK(a.downtime() == 9s);
  CHECK(outages::resources_text(a.what) == "app, db, solo");
  CHECK(outages::story_text(a.what) == "n1 stopped responding and was fenced; service resumed on n2, n3");
  CHECK(a.what.steps.size() == 5);
  CHECK(c.of("db").unplanned == outages::totals{1, 6s});
  CHECK(c.notices() == words{"began 1", "ended 1"});
  const auto restored = decode_snapshot(encode_snapshot(c.s));
  REQUIRE_MESSAGE(restored, (restored ? "" : restored.error().text));
  CHECK(restored->content() == c.s.content());
}

TEST_CASE("outages: a node that rejoins leaves an uncertain one, which ends with its probe") {
  site c;
  c.silence("n1", 4s);
  c.pass(5s);
  c.join("n1");
  CHECK_FALSE(c.only().what.is_over());
  c.probe("n1", "db", command::finding::started);
  c.probe("n1", "app", command::finding::started);
  CHECK(c.only().downtime() == 9s);
  CHECK(c.only().what.doubt == uncertainty::not_fenced);
}

TEST_CASE("outages: a power cut of all nodes counts although cluster time stood still") {
  site c;
  c.run("solo", "n3");
  c.pass(1min);
  c.lack_quorum(20min, true);
  for (const auto* name : {"n2", "n1"}) c.boot(name, 2, c.clock - 20min);
  c.pass(1min);
  c.silence("n3", 1min); // as long as the leader has listened
  c.fence("n3");
  for (const auto* resource : {"db", "app", "solo"}) c.run(resource, "n1");
  CHECK(c.only().downtime() == 21min + 9s); // n3 may have been silent before
  CHECK(c.only().what.doubt == uncertainty::estimated_begin);
  CHECK(c.of("solo").unplanned.downtime == 21min + 9s);
}

TEST_CASE("outages: after a power cut, a node that stays off has served nothing") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone);
  for (const auto* name : {"n1", "n2", "n3"}) c.run("solo", name);
  c.pass(1min);
  c.lack_quorum(20min, true);
  for (const auto* name : {"n2", "n3"}) c.boot(name, 2, c.clock - 20min);
  c.run("solo", "n2");
  c.pass(10s);
  c.operator_says(command::directive{.kind = directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot});
  c.fence("n1");
  CHECK(c.of("db").unplanned.downtime == 9s + 20min + 10s);
  CHECK(c.of("solo").unplanned == outages::totals{1, 20min});
}

TEST_CASE("outages: a power cut counts for a clone whose last node boots late") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone);
  for (const auto* name : {"n2", "n3"}) c.run("solo", name);
  c.pass(1min);
  c.lack_quorum(20min, true);
  for (const auto* name : {"n2", "n1"}) c.boot(name, 2, c.clock - 20min);
  c.run("solo", "n1");
  c.pass(1min);
  c.boot("n3", 2, c.clock - 21min);
  CHECK(c.of("solo").unplanned == outages::totals{1, 20min});
}

TEST_CASE("outages: a resource is down from the failure of the instance that it must run with") {
  auto with_proxy = shop();
  with_proxy.resources[3].clone.emplace();
  with_proxy.colocations.push_back({.what = "web", .what_role = {}, .with = "solo", .with_role = {}});
  site c(with_proxy);
  for (const auto* name : {"n1", "n2"}) c.run("solo", name);
  c.pass(1min);
  c.crash("solo", "n1", 5s);
  c.halt("solo", "n1");
  c.pass(1s);
  for (const auto* resource : {"app", "db"}) c.halt(resource, "n1");
  for (const auto* resource : {"db", "app"}) c.run(resource, "n2");
  CHECK(c.only().downtime() == 6s);
  CHECK(outages::story_text(c.only().what) == "solo failed on n1: gone; service resumed on n2");
  CHECK(c.of("solo").unplanned.count == 0);
}

TEST_CASE("outages: a resource stays down while the instance that it must run with is starting") {
  auto with_proxy = shop();
  with_proxy.resources[3].clone.emplace();
  with_proxy.colocations.push_back({.what = "web", .what_role = {}, .with = "solo", .with_role = {}});
  site c(with_proxy);
  c.run("solo", "n1");
  c.pass(1min);
  c.crash("solo", "n1");
  c.halt("solo", "n1");
  REQUIRE(c.start("solo", "n1") == refusal::none);
  c.report("n1", {command::monitored{resource_name{"app"}, 0, true, 0}});
  c.pass(20s);
  c.done("solo", "n1");
  CHECK(c.of("app").unplanned == outages::totals{1, 20s});
}

TEST_CASE("outages: a resource is down from the failure of its primary, although another primary serves") {
  auto two_primaries = shop();
  two_primaries.resources[1].promotable->max = 2;
  two_primaries.colocations.push_back(
      {.what = "web", .what_role = {}, .with = "redis", .with_role = config::role::promoted});
  site c(two_primaries);
  for (const auto* name : {"n1", "n2"}) c.run("redis", name);
  for (const auto* name : {"n1", "n2"}) c.act(config::action::promote, "redis", name), c.done("redis", name);
  c.pass(1min);
  c.crash("redis", "n1", 10s);
  c.pass(1s);
  for (const auto* resource : {"app", "db"}) c.halt(resource, "n1");
  for (const auto* resource : {"db", "app"}) c.run(resource, "n2");
  CHECK(c.of("app").unplanned == outages::totals{1, 11s});
  CHECK(c.of("redis").unplanned.count == 0);
}

TEST_CASE("outages: a stop without quorum is recorded when quorum returns") {
  site c;
  const auto lost = c.clock;
  c.pass(5min);
  c.say(command::node_joined{node_name{"n1"}, c.node("n1").machine, c.node("n1").boot_mark, c.session("n1"),
                             known_level, lost});
  c.report(
      "n1",
      {command::probed{
          resource_name{"db"}, 0, command::finding::not_held, 7, {.served_until = lost + 6s, .down_by = lost + 6s}}});
  CHECK(c.only().what.why.kind == cause_kind::no_quorum);
  CHECK(outages::downtime_text(c.only()) == "down 4m 54s so far");
}

TEST_CASE("outages: one that is found after a time without quorum includes that time") {
  site c;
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
    c.probe("n1", "app");
  }
  CHECK(c.of(resource).unplanned == outages::totals{1, 10min + 2s + unnoticed});
  CHECK(c.all().back().what.doubt == uncertainty::estimated_begin);
}

TEST_CASE("outages: a clone that starts elsewhere before its node reports a stop without quorum has had one") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone);
  c.run("solo", "n1");
  bool has_second = false;
  SUBCASE("it was the only instance") {}
  SUBCASE("another instance has kept running") {
    has_second = true;
  }
  if (has_second) c.run("solo", "n3");
  c.pass(1min);
  c.lack_quorum(30s);
  c.run("solo", "n2");
  c.join("n1");
  c.report("n1",
           {command::probed{resource_name{"solo"}, 0, command::finding::not_held, 7, {.served_until = c.clock - 20s}}});
  CHECK(c.of("solo").unplanned == (has_second ? outages::totals{} : outages::totals{1, 20s}));
}

TEST_CASE("outages: a replica that has kept running does not hide the outage of the primary") {
  auto two_primaries = shop();
  two_primaries.resources[1].promotable->max = 2;
  site c(two_primaries);
  c.run("redis", "n1"), c.run("redis", "n3");
  c.act(config::action::promote, "redis", "n1"), c.done("redis", "n1");
  c.pass(1min);
  c.lack_quorum(30s);
  c.run("redis", "n2");
  c.act(config::action::promote, "redis", "n2"), c.done("redis", "n2");
  c.join("n1");
  c.report("n1", {command::probed{
                     resource_name{"redis"}, 0, command::finding::not_held, 7, {.served_until = c.clock - 20s}}});
  CHECK(c.of("redis").unplanned == outages::totals{1, 20s});
}

TEST_CASE("outages: a replaced clone instance whose node is lost before its probes was down since the absence") {
  auto with_clone = shop();
  with_clone.resources[3].clone.emplace();
  site c(with_clone);
  c.run("solo", "n1");
  c.pass(2min);
  c.lack_quorum(1min);
  c.restart_daemon("n1", 1min);
  c.run("solo", "n2");
  c.pass(20s);
  c.silence("n1", 4s);
  CHECK(c.of("solo").unplanned.downtime >= 1min);
}

TEST_CASE("outages: the loss of its node also corrects the begin of a relapse") {
  site c;
  c.crash("app", "n1");
  c.pass(1s);
  c.halt("app", "n1");
  c.run("app", "n1");
  c.pass(15s);
  c.crash("app", "n1");
  REQUIRE(c.only().what.relapses == 1);
  c.silence("n1", 10s);
  c.fence("n1");
  const auto at_fencing = c.of("db").unplanned.downtime;
  CHECK(c.of("app").unplanned.downtime == 1s + at_fencing);
}

TEST_CASE("outages: one that begins after its node has confirmed a time without quorum does not include that time") {
  site c;
  c.lack_quorum(5min);
  c.confirm("n1");
  c.pass(4s);
  SUBCASE("its lease lapses") {
    c.run("vip", "n1");
    c.pass(4s);
    for (const auto* voter : {"n2", "n3"}) test::lapse(c, "n1", voter);
    CHECK(c.only().downtime() == 3s);
  }
  SUBCASE("it is lost") {
    c.pass(4s);
    c.silence("n1", 4s);
    CHECK(c.only().downtime() == 4s);
  }
  CHECK(c.only().what.doubt != uncertainty::estimated_begin);
}

TEST_CASE("outages: a report that waited for quorum does not hide that a lease ended without it") {
  site c;
  c.run("vip", "n1");
  c.start("solo", "n1");
  c.pass(1min);
  c.lack_quorum(9s);
  c.done("solo", "n1");
  for (const auto* voter : {"n2", "n3"}) test::lapse(c, "n1", voter);
  CHECK(c.of("vip").unplanned == outages::totals{1, 3s + 9s});
}

TEST_CASE("outages: a daemon that ends just after a time without quorum has not reported its stops") {
  site c;
  c.lack_quorum(1min);
  c.pass(2s);
  c.restart_daemon("n1", 1s);
  c.probe("n1", "db");
  CHECK(c.of("db").unplanned == outages::totals{1, 62s});
}

TEST_CASE("outages: a node that was online tells a leader that was away when quorum was lost") {
  site c;
  REQUIRE(c.say(command::quorum_regained{.missing = 50min, .is_estimated = true, .was_away = true}, "n2") ==
          refusal::none);
  c.boot("n3", 1, c.clock - 5min);
  c.pass(3s);
  c.silence("n1", 3s);
  CHECK(c.only().downtime() == 9s + 5min + 3s);
}

TEST_CASE("outages: a node that is lost before its probes has served nothing since its absence") {
  site c;
  c.lack_quorum(1min);
  c.restart_daemon("n1", 1min);
  c.pass(20s);
  c.restart_daemon("n1", 5s);
  c.pass(20s);
  c.silence("n1", 4s);
  CHECK(c.only().downtime() == 100s);
  CHECK(c.only().what.doubt == uncertainty::estimated_begin);
}

TEST_CASE("outages: an address has no lease until its restarted daemon has joined") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  c.lack_quorum(1s, true);
  auto until_join = 0s;
  SUBCASE("in time") {}
  SUBCASE("too late") {
    until_join = 5s;
  }
  SUBCASE("too late, and maintenance has begun meanwhile") {
    until_join = 5s;
    c.request(directive_kind::maintenance, "");
  }
  c.pass(until_join);
  c.restart_daemon("n1", until_join + 1s);
  CHECK(c.of("vip").unplanned.count == (until_join > 0s ? 1 : 0));
}

TEST_CASE("outages: with quorum, a restart of the daemon is one only if the lease has lapsed at a voter") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  c.restart_daemon("n1", 9s);
  CHECK(c.all().empty());
  c.pass(1min);
  test::lapse(c, "n1", "n2");
  c.pass(2s);
  c.restart_daemon("n1", 9s);
  CHECK(c.only().what.why.kind == cause_kind::lease_expired);
  CHECK(c.only().downtime() == 5s);
}

TEST_CASE("outages: one in progress includes the time that neither cluster time nor a date has counted") {
  site c;
  c.crash("app", "n1");
  c.pass(1s);
  REQUIRE(c.say(command::quorum_regained{9s, 9s}, "n2") == refusal::none);
  CHECK(c.only().downtime() == 10s);
}

TEST_CASE("outages: one that began without quorum includes the time that neither cluster time nor a date has counted") {
  site c;
  c.run("solo", "n1");
  c.pass(2s);
  REQUIRE(c.say(command::quorum_regained{30s, 30s, false}, "n2") == refusal::none);
  c.join("n1");
  c.report("n1",
           {command::probed{resource_name{"solo"}, 0, command::finding::not_held, 7, {.served_until = c.clock - 20s}}});
  CHECK(c.of("solo").unplanned == outages::totals{1, 20s});
}

TEST_CASE("outages: times without quorum leave one record for each node, until it confirms them") {
  site c;
  for (int i = 0; i < 20; ++i) c.lack_quorum(10s);
  CHECK(c.s.all<absence_key>().size() == 1);
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
  c.confirm("n1");
  CHECK(c.s.all<absence_key>().empty());
  CHECK(c.operator_says(command::quorum_regained{1s}) == refusal::not_its_own);
}

TEST_CASE("outages: an earlier election does not move the begin of a power cut") {
  site c;
  c.lack_quorum(10s);
  c.confirm("n1");
  c.pass(149s);
  c.lack_quorum(95s, true);
  for (const auto* name : {"n2", "n3"}) c.boot(name, 2, c.clock - 95s);
  c.operator_says(command::directive{.kind = directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot});
  c.fence("n1");
  for (const auto* resource : {"db", "app"}) c.run(resource, "n2");
  CHECK(c.only().downtime() == 95s + 9s);
}

TEST_CASE("outages: a failure lies between the last good monitor and the failed one") {
  site c;
  c.report(
      "n1",
      {command::monitored{
          resource_name{"app"}, 0, false, 7, "gone", {}, {.served_until = c.clock - 10s, .down_by = c.clock - 1s}}});
  c.pass(31s);
  c.halt("app", "n1");
  c.run("app", "n1");
  CHECK(outages::downtime_text(c.only()) == "down 32s to 41s");
  CHECK(c.only().what.begin_range == 9s);
  CHECK(c.of("app").unplanned.downtime == 41s);
}

TEST_CASE("outages: a planned restart is unplanned from its first failure on") {
  site c;
  c.stop_for({.kind = cause_kind::restart, .resource = resource_name{"app"}, .request = log_index{7}}, "app", "n1");
  c.done("app", "n1");
  c.start("app", "n1");
  c.pass(2s);
  c.done("app", "n1", act_end::failed, 1);
  c.pass(1s);
  CHECK(c.notices() == words{"began 2"});
  c.pass(41s);
  c.halt("app", "n1");
  c.run("app", "n2");
  CHECK(c.of("app").planned == outages::totals{1, 2s});
  CHECK(c.of("app").unplanned == outages::totals{1, 42s});
  CHECK(outages::story_text(c.all().front().what).ends_with("a failure followed, see outage 2"));
}

TEST_CASE("outages: a brief one is one warning, and its relapse is critical") {
  site c;
  const auto round = [&] {
    c.crash("app", "n1");
    c.pass(19ms);
    c.halt("app", "n1");
    c.run("app", "n1");
    c.pass(1min);
  };
  round();
  CHECK(c.notices() == words{"passed 1"});
  round();
  c.pass(2min);
  CHECK(c.notices() == words{"passed 1", "began 1", "ended 1"});
}

TEST_CASE("outages: a stop of what was down already is not planned") {
  site c;
  c.stop("app", "n1");
  CHECK(c.only().what.is_planned());
  c.pass(1s);
  c.silence("n1", 4s);
  CHECK(c.all().back().what.why.kind == cause_kind::node_lost);
  CHECK(c.of("app").unplanned == outages::totals{1, 3s});
  CHECK(c.of("app").planned == outages::totals{1, 1s}); // counters never decrease
  CHECK(c.notices() == words{"began 2"});
}

TEST_CASE("outages: an address that was without its lease for a while has had one") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  c.report("n1", {command::probed{resource_name{"vip"},
                                  0,
                                  command::finding::started,
                                  0,
                                  {.served_until = c.clock - 7s, .down_by = c.clock - 7s}}});
  c.pass(1s);
  CHECK(c.only().what.is_over());
  CHECK(c.only().downtime() == 7s);
  CHECK(c.notices() == words{"began 1", "ended 1"});
}

TEST_CASE("outages: the end of maintenance ends none") {
  site c;
  c.request(directive_kind::maintenance, "app");
  c.crash("app", "n1");
  c.pass(1min);
  c.operator_says(command::directive{directive_kind::maintenance, "app", true});
  CHECK_FALSE(c.only().what.is_over());
  c.report("n1", {command::monitored{resource_name{"app"}}});
  CHECK(c.only().what.is_over());
}

TEST_CASE("outages: no all-clear is sent while the resource is down in the next one") {
  site c;
  c.crash("app", "n1", 2s);
  c.halt("app", "n1");
  c.run("app", "n1");
  c.pass(5s);
  c.silence("n1", 4s);
  c.pass(20s);
  CHECK(c.notices() == words{"began 1", "began 2"});
  c.fence("n1");
  for (const auto* resource : {"db", "app"}) c.run(resource, "n2");
  c.pass(20s);
  CHECK(c.notices() == words{"began 1", "began 2", "ended 2", "ended 1"});
}

TEST_CASE("outages: a move whose target is lost is not planned") {
  site c;
  c.request(directive_kind::standby, "n1");
  for (const auto* resource : {"app", "db"}) c.halt(resource, "n1");
  c.run("db", "n3");
  c.start("app", "n3");
  c.pass(5s);
  c.silence("n3", 4s);
  REQUIRE(c.all().size() == 2);
  CHECK(c.all().front().what.continued_in == 2);
  CHECK(c.all().back().what.why.kind == cause_kind::node_lost);
  CHECK(c.all().back().what.down == 2);
  CHECK(c.notices() == words{"began 2"});
}

TEST_CASE("outages: the dates tell a restarted leader how long all nodes were off, and that counts once") {
  for (const auto uncounted : {0min, 10min}) {
    site c;
    c.crash("app", "n1");
    c.pass(5s);
    c.say(command::calendars{10min});
    REQUIRE(c.say(command::quorum_regained{10min, uncounted, true}, "n2") == refusal::none);
    c.halt("app", "n1");
    c.run("app", "n1");
    CHECK(c.only().downtime() == 10min + 5s);
  }
}

TEST_CASE("outages: a clock that is set changes the length of none") {
  site c;
  c.crash("app", "n1");
  c.pass(5s);
  SUBCASE("back") {
    c.say(command::calendars{-2h});
  }
  SUBCASE("forward") {
    c.say(command::calendars{2h});
  }
  c.pass(5s);
  c.halt("app", "n1");
  c.run("app", "n1");
  CHECK(c.only().downtime() == 10s);
}

TEST_CASE("outages: a resource that fails while the clocks are ahead keeps its downtime when they are corrected") {
  site c;
  c.crash("db", "n1");
  c.say(command::calendars{10min});
  c.crash("app", "n1");
  c.pass(3s);
  c.say(command::calendars{0min});
  c.pass(4s);
  c.halt("app", "n1");
  c.run("app", "n1");
  CHECK(c.s.find(availability_key{resource_name{"app"}})->value.unplanned.downtime == 7s);
}

TEST_CASE("outages: a clock that was set back before does not delay the begin") {
  site c;
  c.say(command::calendars{-2h});
  c.silence("n1", 4s);
  CHECK(c.only().downtime() == 4s);
}

TEST_CASE("outages: a failure and what it stops are one, and an unrelated failure is another") {
  site c;
  c.run("solo", "n1");
  c.crash("db", "n1", 2s);
  c.stop("app", "n1");
  CHECK(c.only().what.affected == 2);
  CHECK(c.only().downtime() == 2s);
  c.crash("solo", "n1");
  CHECK(c.all().size() == 2);
}

TEST_CASE("outages: a crash loop is one, and its all-clear waits") {
  site c;
  const auto round = [&](stamp::duration uptime) {
    c.crash("app", "n1");
    c.pass(1s);
    c.halt("app", "n1");
    c.run("app", "n1");
    c.pass(uptime);
  };
  for (int i = 0; i < 30; ++i) round(3s);
  CHECK(c.notices() == words{"began 1"});
  CHECK(c.only().downtime() == 30s);
  CHECK(c.only().what.steps.size() == outages::max_steps);
  c.pass(40s);
  for (int i = 0; i < 5; ++i) round(50s);
  c.pass(3min);
  CHECK(c.notices() == words{"began 1", "ended 1", "began 1", "ended 1"});
  CHECK(c.of("app").unplanned == outages::totals{1, 35s});
  round(1min);
  CHECK(c.all().size() == 2);
}

TEST_CASE("outages: a start counts after its health check, and a primary after its promotion") {
  auto checked = shop();
  checked.resources[1].check.emplace().command = {"/check"};
  site c(checked);
  const auto pass_check = [&](const char* name) {
    const auto wait = *std::get<running>(c.held("redis", name)->now).unready;
    c.report(name, {command::checked{resource_name{"redis"}, 0, wait.id, wait.after, command::check_result::passed}});
  };
  const auto promote = [&](const char* name) {
    c.act(config::action::promote, "redis", name);
    c.done("redis", name);
  };
  for (const auto* name : {"n1", "n2", "n3"}) c.run("redis", name), pass_check(name);
  promote("n1"), pass_check("n1");
  c.crash("redis", "n3");
  CHECK(c.all().empty());
  c.crash("redis", "n1");
  c.halt("redis", "n1");
  promote("n2");
  CHECK_FALSE(c.only().what.is_over());
  pass_check("n2");
  CHECK(c.only().what.is_over());
  CHECK(c.only().what.is_failover());
}

TEST_CASE("outages: a planned move alerts only when it is overdue") {
  site c;
  c.request(directive_kind::standby, "n1");
  for (const auto* resource : {"app", "db"}) {
    c.stop_for({.kind = cause_kind::standby, .node = node_name{"n1"}, .request = log_index{7}}, resource, "n1");
    c.done(resource, "n1");
  }
  CHECK(c.only().what.why.kind == cause_kind::standby);
  SUBCASE("a slow start is progress") {
    c.start("db", "n2");
    c.pass(5min);
    c.done("db", "n2");
    c.run("app", "n2");
    c.pass(5min);
    CHECK(c.notices().empty());
    CHECK(c.of("app").planned == outages::totals{1, 5min});
    CHECK(c.of("app").unplanned == outages::totals{});
  }
  SUBCASE("nothing starts") {
    c.pass(29s);
    CHECK(c.notices().empty());
    c.pass(5min);
    c.request(directive_kind::target_role, "web", config::role::stopped);
    CHECK(c.notices() == words{"overdue 1", "ended 1"});
    CHECK(c.only().what.given_up == 2);
  }
}

TEST_CASE("outages: a requested stop is none, also for what depends on it") {
  site c;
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
  CHECK(c.only().what.why.kind == cause_kind::resource_failed);
  CHECK(c.notices() == words{"began 1"});
}

TEST_CASE("outages: on-fail = stop gives no all-clear") {
  site c;
  c.report("n1", {command::monitored{resource_name{"app"}, 0, false, 7, "", config::consequence::stop}});
  c.halt("app", "n1");
  c.pass(1h);
  CHECK(c.notices() == words{"began 1"});
}

TEST_CASE("outages: an expired lease and the loss of its node are one") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  test::lapse(c, "n1", "n2");
  test::lapse(c, "n1", "n3");
  c.run("vip", "n2");
  CHECK(c.only().downtime() == 3s);
  SUBCASE("the node is lost") {
    c.pass(1s);
    c.silence("n1", 4s);
    CHECK(c.only().what.affected == 3);
    CHECK(c.only().downtime() == 4s);
    CHECK(c.notices() == words{"began 1"});
  }
  SUBCASE("it is not") {
    c.pass(1min);
    CHECK(c.notices() == words{"began 1", "ended 1"});
  }
}

TEST_CASE("outages: an address serves while its lease has lapsed at only one voter") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  test::lapse(c, "n1", "n2");
  SUBCASE("the second voter may have been stalled") {
    c.pass(10s);
    test::lapse(c, "n1", "n3");
    CHECK(c.only().downtime() == 3s + 10s);
    CHECK(c.only().least_downtime() == 0s);
  }
  SUBCASE("it has granted the lease meanwhile") {
    c.pass(1h);
    test::lapse(c, "n1", "n3");
    CHECK(c.only().downtime() == 3s);
  }
}

TEST_CASE("outages: a reboot explains an expired lease") {
  site c;
  c.run("vip", "n1");
  c.pass(1min);
  test::lapse(c, "n1", "n2");
  test::lapse(c, "n1", "n3");
  REQUIRE(c.only().what.why.kind == cause_kind::lease_expired);
  c.boot("n1", 2, c.clock - 20s);
  CHECK(c.only().what.why.kind == cause_kind::node_rebooted);
  CHECK(c.only().what.affected == 3);
  CHECK(c.only().downtime() >= 20s);
}

TEST_CASE("outages: the records are bounded, and the totals outlast them") {
  site c(shop(false));
  c.crash("app", "n1");
  c.halt("app", "n1");
  c.run("solo", "n1");
  const auto size = c.s.bytes();
  for (std::size_t i = 0; i < outages::max_kept + 10; ++i) {
    c.halt("solo", "n1");
    c.pass(1s);
    c.run("solo", "n1");
    c.pass(5min);
  }
  CHECK(c.all().size() == outages::max_kept + 1);
  CHECK_FALSE(c.all().front().what.is_over());
  CHECK(c.of("solo").planned.count == outages::max_kept + 10);
  CHECK(c.s.bytes() == size);
  CHECK_FALSE(next_deadline(c.s)); // without an alert
}

TEST_CASE("outages: recording ends with the resource") {
  site c;
  c.crash("app", "n1");
  CHECK_FALSE(c.only().what.is_over());
  auto without = shop();
  without.groups.clear();
  std::erase_if(without.resources, [](const auto& r) { return r.name.text == "app"; });
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), without}) == refusal::none);
  CHECK(c.only().what.is_over());
  CHECK(c.s.find(availability_key{resource_name{"app"}}) == nullptr);
}

// Every sequence of these events, each one second after the last, against a count of the seconds without service.
TEST_CASE("outages: the downtime of every short history is exact") {
  constexpr unsigned kinds = 6, length = 5;
  const site fresh;
  unsigned histories = 1;
  for (unsigned i = 0; i < length; ++i) histories *= kinds;
  for (unsigned history = 0; history < histories; ++history) {
    auto c = fresh;
    bool serves = true, possible = true;
    stamp::duration down{};
    for (unsigned i = 0, rest = history; i < length && possible; ++i, rest /= kinds) {
      const auto* h = c.held("app", "n1");
      const auto open = h != nullptr && h->open ? std::optional(h->open->action) : std::nullopt;
      const auto kind = rest % kinds;
      possible = kind == 0   ? h != nullptr && !open && serves
                 : kind == 1 ? h != nullptr && !open
                 : kind == 2 ? h == nullptr
                 : kind == 3 ? open.has_value()
                 : kind == 4 ? open == config::action::start
                             : true;
      if (!possible) break;
      if (kind == 0) c.crash("app", "n1");
      if (kind == 1) c.stop("app", "n1");
      if (kind == 2) c.start("app", "n1");
      if (kind == 3 || kind == 4) c.done("app", "n1", kind == 3 ? act_end::ok : act_end::failed, kind == 3 ? 0 : 1);
      if (kind == 5) c.boot("n1", 2 + i, c.clock);
      serves = kind == 3 && open == config::action::start;
      c.pass(1s);
      if (!serves) down += 1s;
      CAPTURE(history);
      REQUIRE(c.of("app").planned.downtime + c.of("app").unplanned.downtime == down);
      REQUIRE(is_in_outage(c.s, resource_name{"app"}) == !serves);
    }
  }
}

TEST_CASE("outages: a warning of a node that reboots is cleared only if it does not return") {
  site c;
  const command::published_finding full{
      .kind = "disk-full", .node = node_name{"n3"}, .level = command::finding_level::warning};
  const auto publish = [&] { c.say(command::findings_changed{node_name{"n3"}, c.session("n3"), {}, {full}}, "n3"); };
  publish();
  c.silence("n3", 4s);
  c.pass(1h);
  c.boot("n3", 2);
  bool persists = false;
  SUBCASE("it has ended") {}
  SUBCASE("it persists") {
    persists = true;
  }
  if (persists) publish();
  const auto before = c.s.all<news_key>().size();
  c.pass(1h);
  CHECK(c.s.all<news_key>().size() - before == (persists ? 0 : 1));
  CHECK(c.s.all<former_findings_key>().empty());
}

} // namespace troupe::outages_test
