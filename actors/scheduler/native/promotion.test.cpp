// Who of a promotable clone is promoted in a running cluster: each rule alone.
#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_promotion_test {

using namespace native_fixture;
using config::role;

// "redis" may be promoted once, on any node; with `vip` that address runs where it is.
struct cast : world {
  explicit cast(const config::promotable_options& options = {}, std::size_t nodes = 3, bool vip = false)
    : world(config_of(options, nodes, vip)) {}

  static config::cluster config_of(const config::promotable_options& options, std::size_t nodes, bool vip) {
    auto redis = plain("redis");
    redis.promotable = options;
    redis.target = role::promoted;
    if (!vip) return cluster_of(nodes, {redis});
    auto c = cluster_of(nodes, {redis, plain("vip")});
    c.colocations = {
        {.what = "vip", .what_role = {}, .with = "redis", .with_role = role::promoted, .weight = score::infinity()}};
    return c;
  }
  // Its agent's word on a node; none: it takes it back.
  void scores(const char* node, std::optional<std::string> value) {
    log.say(command::attributes{{{node_name{node}, command::lifetime::reboot, "master-redis", std::move(value)}}});
  }
};

TEST_CASE("promotable: whose agent has said the highest score; without a word none is promoted") {
  cast w;
  CHECK(w.at("redis") == "n1 n2 n3");
  w.scores("n2", "5");
  CHECK(w.at("redis") == "n1 n2* n3");
  w.scores("n3", "10");
  CHECK(w.at("redis") == "n1 n2 n3*");
  w.scores("n3", "-INFINITY");
  CHECK(w.at("redis") == "n1 n2* n3");
  auto said = lines_of(w.why("redis"));
  REQUIRE(said.size() == 4);
  CHECK(said[1].find(", no promotion score") != std::string::npos);
  CHECK(said[2].find(", promotion score 5") != std::string::npos);
  CHECK(said[3].find(", promotion score -infinity") != std::string::npos);
  w.commit();
  w.scores("n1", "5"); // no better than where it is
  CHECK(w.at("redis") == "n1 n2* n3");
  w.scores("n1", "6");
  CHECK(w.at("redis") == "n1* n2 n3");
  w.scores("n1", std::nullopt);
  w.scores("n2", std::nullopt);
  CHECK(w.at("redis") == "n1 n2 n3"); // nobody speaks for any
}

TEST_CASE("promotable: as many as may be are promoted, however much better one node is than another") {
  auto c = cast::config_of({.max = 2, .node_max = 1, .score = 1}, 3, false);
  c.locations = {{"redis", node_name{"n2"}, score{10}}, {"redis", node_name{"n3"}, score{20}}};
  world w(c);
  CHECK(w.at("redis") == "n1 n2* n3*");
  w.commit();
  CHECK(w.at("redis") == "n1 n2* n3*");
}

TEST_CASE("promotable: no role moves between nodes that are equally good, whichever instance is drawn to which") {
  auto c = cast::config_of({}, 3, false);
  c.locations = {{"redis", node_name{"n2"}, score{10}}};
  world w(c);
  auto scores = [&](const char* node, const char* value) {
    w.log.say(command::attributes{{{node_name{node}, command::lifetime::reboot, "master-redis", value}}});
  };
  scores("n1", "11");
  scores("n2", "2");
  CHECK(w.at("redis") == "n1 n2* n3");
  w.commit();
  scores("n2", "1");
  CHECK(w.at("redis") == "n1 n2* n3");
  scores("n1", "12");
  CHECK(w.at("redis") == "n1* n2 n3");
}

// Twice the promoted one was demoted for it, each time in vain.
TEST_CASE("promotable: where it has failed too often for that role, it runs and is not promoted") {
  cast w({.failure_threshold = 2});
  w.scores("n1", "5");
  w.scores("n2", "10");
  for (auto places : {"n1 n2* n3", "n1* n2 n3"}) {
    REQUIRE(w.log.start("redis", "n2") == refusal::none);
    w.log.done("redis", "n2");
    w.log.report("n2", {command::monitored{resource_name{"redis"}, 0, false, 7, "gone"}});
    REQUIRE(w.log.stop("redis", "n2") == refusal::none);
    w.log.done("redis", "n2");
    CHECK(w.at("redis") == places);
  }
}

TEST_CASE("promotable: nobody is demoted for a node where promotions failed; where nobody is, it comes last") {
  using command::act_end;
  cast w;
  for (auto n : {"n1", "n2", "n3"}) {
    REQUIRE(w.log.start("redis", n) == refusal::none);
    w.log.done("redis", n);
  }
  w.scores("n1", "5");
  w.commit();
  auto promote = [&](const char* n, act_end end) {
    REQUIRE(w.log.act(config::action::promote, "redis", n) == refusal::none);
    w.log.done("redis", n, end, end == act_end::ok ? 0 : 1);
  };
  auto recover = [&](const char* n) {
    REQUIRE(w.log.stop("redis", n) == refusal::none);
    w.log.done("redis", n);
    REQUIRE(w.log.start("redis", n) == refusal::none);
    w.log.done("redis", n);
  };
  w.scores("n2", "10");
  w.scores("n3", "1");
  CHECK(w.at("redis") == "n1 n2* n3");
  promote("n2", act_end::failed);
  recover("n2"); // a start that succeeds says nothing of promotions
  CHECK(w.at("redis") == "n1* n2 n3");
  CHECK(lines_of(w.why("redis"))[2].find(", promotions failed") != std::string::npos);
  SUBCASE("the others that may be come first") {
    w.scores("n1", std::nullopt);
    CHECK(w.at("redis") == "n1 n2 n3*");
    w.scores("n3", std::nullopt);
    CHECK(w.at("redis") == "n1 n2* n3");
  }
  SUBCASE("an operator wants it there, as long as it does not fail again") {
    w.direct(directive_kind::move, "redis", role::stopped, "n2");
    CHECK(w.at("redis") == "n1 n2* n3");
    promote("n2", act_end::failed);
    CHECK(w.at("redis") == "n1* n2 n3");
  }
  SUBCASE("it could be promoted after all") {
    promote("n2", act_end::ok);
    CHECK(w.at("redis") == "n1 n2* n3");
  }
  SUBCASE("a cleanup") {
    REQUIRE(w.log.operator_says(command::cleanup{resource_name{"redis"}, {}}) == refusal::none);
    CHECK(w.at("redis") == "n1 n2* n3");
  }
}

TEST_CASE("a move of a promotable clone moves what is promoted, for as long as an agent lets it") {
  cast w;
  w.scores("n1", "5");
  w.scores("n2", "10");
  w.commit();
  CHECK(w.at("redis") == "n1 n2* n3");
  w.direct(directive_kind::move, "redis", role::stopped, "n1");
  CHECK(w.at("redis") == "n1* n2 n3");
  w.commit();
  w.lift(directive_kind::move, "redis");
  w.scores("n1", "10");
  CHECK(w.at("redis") == "n1* n2 n3");
  w.direct(directive_kind::move, "redis", role::stopped, "n3"); // has not said that it can be promoted
  CHECK(w.at("redis") == "n1* n2 n3");
  w.scores("n3", "-INFINITY");
  CHECK(w.at("redis") == "n1* n2 n3");
}

TEST_CASE("with what is promoted: there; who runs with it is drawn along") {
  cast w({.score = 1}, 3, true);
  w.scores("n3", "10");
  CHECK(w.places("redis vip") == "n1 n2 n3*, n3");
}

TEST_CASE("promotable: a mandatory colocation of the promoted role needs its target on that node") {
  auto db = cloned("db");
  db.promotable.emplace().score = 5;
  db.target = role::promoted;
  for (auto target : {plain("disk"), cloned("disk")}) {
    auto c = cluster_of(3, {db, target});
    c.colocations = {{"db", role::promoted, "disk", {}}};
    CHECK(std::ranges::count(world(c).at("db"), '*') == 1);
    c.resources[1].target = role::stopped;
    CHECK(world(c).at("db") == "n1 n2 n3");
  }
}

TEST_CASE("promotable: of a cloned group all that can be are promoted together, where each has a score") {
  auto disk = plain("disk"), log = plain("log");
  disk.promotable = log.promotable = config::promotable_options{};
  disk.target = log.target = role::promoted;
  auto c = cluster_of(3, {disk, log, plain("mount")});
  c.groups = {{config::group_name{"stack"},
               {resource_name{"disk"}, resource_name{"log"}, resource_name{"mount"}},
               config::clone_options{}}};
  world w(c);
  auto scores = [&](const char* node, const char* name, const char* value) {
    w.log.say(command::attributes{{{node_name{node}, command::lifetime::reboot, name, value}}});
  };
  scores("n2", "master-disk", "5");
  CHECK(w.places("disk log mount") == "n1 n2 n3, n1 n2 n3, n1 n2 n3");
  scores("n2", "master-log", "1");
  CHECK(w.places("disk log mount") == "n1 n2* n3, n1 n2* n3, n1 n2 n3");
  scores("n3", "master-disk", "100"); // its log may have no data
  CHECK(w.places("disk log mount") == "n1 n2* n3, n1 n2* n3, n1 n2 n3");
  scores("n3", "master-log", "1");
  CHECK(w.places("disk log mount") == "n1 n2 n3*, n1 n2 n3*, n1 n2 n3");
  CHECK(lines_of(w.why("mount"))[1].find("promotion score") == std::string::npos);
}

TEST_CASE("promotable: the first promotion waits for the starts that are under way; a later one does not") {
  cast w;
  w.commit();
  w.log.run("redis", "n1");
  w.log.start("redis", "n3");
  w.scores("n1", "1");
  CHECK(w.at("redis") == "n1 n2 n3");
  w.scores("n3", "100");
  CHECK(w.at("redis") == "n1 n2 n3");
  w.log.done("redis", "n3");
  CHECK(w.at("redis") == "n1 n2 n3*");
  w.commit();
  w.log.run("redis", "n2");
  w.scores("n2", "50");
  w.log.lose("n3");
  w.log.stop("redis", "n1");
  w.log.done("redis", "n1");
  w.log.start("redis", "n1"); // is on its way, but what was promoted is lost
  CHECK(w.at("redis") == "n1 n2*");
}

TEST_CASE("promotable: what is with it counts as well, and why says how much") {
  cast w({}, 2, true);
  w.scores("n1", "1");
  w.commit();
  w.scores("n2", "2"); // not so much better that vip, which is there, would go
  CHECK(w.at("redis") == "n1* n2");
  auto said = lines_of(w.why("redis"));
  CHECK(said[1] == "* n1: score 2, promotion score 1, with constraints 3 (stickiness: 1; promotion score: 1)");
  CHECK(said[2] == "* n2: score 3, promotion score 2 (stickiness: 1; promotion score: 2)");
  w.scores("n2", "10");
  CHECK(w.at("redis") == "n1 n2*");
}

TEST_CASE("promotable: as many are promoted as may be; who is promoted stays so") {
  cast w({.score = 1});
  CHECK(w.at("redis") == "n1* n2 n3");
  w.log.say(command::assigned{
      {{resource_name{"redis"}, {{node_name{"n1"}}, {node_name{"n2"}, 0, role::promoted}, {node_name{"n3"}}}}}});
  CHECK(w.at("redis") == "n1 n2* n3");
  w.direct(directive_kind::target_role, "redis", role::started);
  CHECK(w.at("redis") == "n1 n2 n3");
}

// redis is promoted on n1. n2 is the better replica.
world serving(const config::cluster& c) {
  world w(c);
  for (auto [node, value] : {std::pair{"n1", "1000"}, {"n2", "10"}, {"n3", "1"}})
    w.log.say(command::attributes{{{node_name{node}, command::lifetime::reboot, "master-redis", value}}});
  w.commit();
  return w;
}

TEST_CASE("promotable: the primary follows an address that cannot start, to each node once") {
  auto w = serving(cast::config_of({}, 3, true));
  w.fails("vip", "n1", 1, 1);
  CHECK(w.places("redis vip") == "n1 n2* n3, n2");
  CHECK(w.why("redis").nodes.at(0).drawbacks.size() == 1);
  w.commit();
  w.fails("vip", "n2", 1, 1);
  CHECK(w.places("redis vip") == "n1 n2 n3*, n3");
  w.commit();
  w.fails("vip", "n3", 1, 1);
  w.fails("vip", "n1", 8, 8);
  CHECK(w.places("redis vip") == "n1* n2 n3, n1");
}

TEST_CASE("promotable: the primary follows an address only to a node that can have both") {
  auto c = cast::config_of({}, 3, true);
  c.locations = {prefers("vip", "n2", -score::limit)};
  auto w = serving(c);
  w.fails("vip", "n1", 1, 1);
  CHECK(w.at("redis") == "n1 n2 n3*");
  w.log.say(command::attributes{{{node_name{"n3"}, command::lifetime::reboot, "master-redis", "-1"}}});
  CHECK(w.at("redis") == "n1* n2 n3");
}

TEST_CASE("promotable: the primary stays for an address without influence, and for an operator") {
  auto c = cast::config_of({}, 3, true);
  bool moved = false, stopped = false;
  SUBCASE("influence") {
    c.colocations[0].influence = false;
  }
  SUBCASE("critical") {
    c.resources[1].critical = false;
  }
  SUBCASE("move") {
    moved = true;
  }
  SUBCASE("stop") {
    stopped = true;
  }
  auto w = serving(c);
  w.fails("vip", "n1", 1, 1);
  if (moved) w.direct(directive_kind::move, "redis", role::stopped, "n1");
  if (stopped) w.direct(directive_kind::target_role, "vip");
  CHECK(w.at("redis") == "n1* n2 n3");
}

TEST_CASE("promotable: the primary follows a group for its critical members") {
  for (const bool critical : {true, false}) {
    auto c = cast::config_of({}, 3, true);
    c.resources.push_back(plain("web"));
    c.resources.back().critical = critical;
    c.groups = {group("front", {"vip", "web"})};
    c.colocations[0].what = "front";
    auto w = serving(c);
    w.fails("web", "n1", 1, 1);
    CHECK(w.at("redis") == (critical ? "n1 n2* n3" : "n1* n2 n3"));
  }
}

} // namespace troupe::scheduler::native_promotion_test
