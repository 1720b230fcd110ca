// Placement, actions and the forecast for a resource with `promotable.by-position`.
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/cluster/testing/replicated.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "actors/supervisor/actions/ready.hpp"

namespace troupe::supervisor::by_position_test {

using command::directive_kind;

struct scene : cluster::test::replicated {
  explicit scene(config::cluster c = cluster::test::with_replicated_db())
    : replicated(std::move(c)) {
    replicate();
    say(command::assigned{
        {{db, {{node_name{"n1"}, 0, config::role::promoted}, {node_name{"n2"}}, {node_name{"n3"}}}}}});
    REQUIRE(go().empty());
  }

  // Places, and carries out all that is due, until only positions can be missing. "demote n1, stop n1"
  std::string go() {
    std::vector<std::string> all;
    for (std::size_t before = 1; before != all.size();) {
      before = all.size();
      REQUIRE(before < 20);
      if (auto news = scheduler::changed(scheduler::place_cluster(s).items, s); !news.empty())
        say(command::assigned{std::move(news)});
      for (const auto& step : advise(s, db).steps) {
        REQUIRE(say(step.what) == refusal::none);
        all.push_back(std::string(name_of(std::get<command::act>(step.what).action)) + " " + step.at.node.text);
        done("db", step.at.node.text.c_str());
      }
    }
    return join_names(all);
  }
  void lags(const char* name, std::uint64_t behind) {
    replication::primary_report seen{set().generation, {}, set().lags};
    std::ranges::find(seen.lags, node_name{name}, &replication::lag::node)->behind = behind;
    report("n1", {replication::report{db, 0, seen}});
  }
  [[nodiscard]] std::string planned_primary(const plan_question& asked) const {
    return cluster::sync_set_of(make_plan(s, asked, node_name{"n2"}).after, db)->primary.text;
  }
};

TEST_CASE("a failover waits for both replicas, and promotes the higher one") {
  for (const auto& [lower, higher] : {std::pair{"n2", "n3"}, {"n3", "n2"}}) {
    scene c;
    c.fence("n1");
    CHECK(c.go().empty());
    c.answer(lower, 5);
    CHECK(c.go().empty());
    c.answer(higher, 6);
    CHECK(c.go() == std::string("promote ") + higher);
  }
}

TEST_CASE("a location does not outweigh a position") {
  auto config = cluster::test::with_replicated_db();
  config.locations = {{.what = "db", .node = node_name{"n1"}, .weight = score::infinity(), .promoted = true},
                      {.what = "db", .node = node_name{"n2"}, .weight = score{5000}, .promoted = true}};
  scene c(config);
  c.fence("n1");
  c.answer("n2", 5);
  c.answer("n3", 6);
  CHECK(c.go() == "promote n3");
  c.reboot("n1");
  CHECK(c.go() == "start n1");
  c.request("n3", {"n1", "n3"});
  CHECK(c.go() == "demote n3");
}

TEST_CASE("with a silent member, either that one or the last primary must return") {
  scene c;
  c.fence("n3");
  c.fence("n1");
  c.answer("n2", 5);
  CHECK(c.go().empty());
  SUBCASE("the last primary") {
    c.reboot("n1");
    CHECK(c.go() == "start n1, promote n1");
  }
  SUBCASE("the replica") {
    c.reboot("n3");
    CHECK(c.go() == "start n3");
    c.answer("n3", 4);
    CHECK(c.go() == "promote n2");
  }
}

TEST_CASE("a crashed primary restarts after the choice") {
  scene c;
  c.report("n1", {command::monitored{c.db, 0, false, 7}});
  CHECK(c.go() == "demote n1, stop n1");
  c.answer("n2", 5);
  CHECK(c.go().empty());
  SUBCASE("as a replica") {
    c.answer("n3", 5);
    CHECK(c.go() == "promote n2, start n1");
  }
  SUBCASE("as the primary, if no replica is complete") {
    c.answer("n3", std::nullopt, "it has restarted");
    CHECK(c.go() == "start n1, promote n1");
  }
}

TEST_CASE("a primary that goes into standby answers before it stops") {
  scene c;
  c.operator_says(command::directive{.kind = directive_kind::standby, .subject = "n1"});
  CHECK(c.go() == "demote n1");
  c.answer("n2", std::nullopt, "it has restarted");
  c.answer("n3", 8);
  CHECK(c.go().empty());
  c.answer("n1", 8);
  CHECK(c.go() == "stop n1, promote n3");
}

TEST_CASE("a move waits until its target has no lag, and returns if the target is behind after all") {
  scene c;
  c.lags("n3", 40);
  c.operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = node_name{"n3"}});
  CHECK(c.go().empty());
  c.lags("n3", 0);
  CHECK(c.go() == "demote n1");
  c.answer("n1", 8);
  CHECK(c.go().empty());
  SUBCASE("complete") {
    c.answer("n3", 8);
    CHECK(c.go() == "promote n3");
  }
  SUBCASE("behind") {
    c.answer("n2", 8);
    c.answer("n3", 7);
    CHECK(c.go() == "promote n1");
  }
}

TEST_CASE("the target of a switchover is not given up because another replica has answered first") {
  scene c;
  const operations::switched_primary to_n3{.resource = c.db, .from = node_name{"n1"}, .to = node_name{"n3"}};
  c.lags("n3", 40);
  CHECK(cluster::score_obstacle(c.s, to_n3).value().detail == "its lag is 40 rows");
  c.lags("n3", 0);
  c.act(config::action::demote, "db", "n1");
  c.done("db", "n1");
  c.answer("n1", 8);
  c.answer("n2", 8);
  CHECK_FALSE(cluster::score_obstacle(c.s, to_n3));
  c.answer("n3", 7);
  CHECK(cluster::score_obstacle(c.s, to_n3));
}

TEST_CASE("a plan promotes a replica only if the positions would allow it") {
  auto config = cluster::test::with_replicated_db();
  config.devices = {
      {device_name{"bmc"}, "fence_test", {}, {}, {}, true, 1, 2, std::chrono::seconds{20}, std::chrono::seconds{60}}};
  for (const auto& n : config.nodes) config.devices[0].targets.push_back(n.name);
  scene c(config);
  const plan_question loss{.failing = {node_name{"n1"}}};
  SUBCASE("the one with less lag") {
    c.lags("n2", 40);
    CHECK(c.planned_primary(loss) == "n3");
    CHECK(c.planned_primary({.standby = {node_name{"n1"}}}) == "n3");
  }
  SUBCASE("the primary is alone") {
    c.request("n1", {"n1"});
    CHECK(c.planned_primary(loss).empty());
    CHECK(c.planned_primary({.standby = {node_name{"n1"}}}).empty());
  }
  SUBCASE("a member does not replicate") {
    c.report("n1",
             {replication::report{c.db, 0, replication::primary_report{c.set().generation, {}, {c.set().lags[0]}}}});
    CHECK(c.planned_primary(loss).empty());
    CHECK(c.planned_primary({.standby = {node_name{"n1"}}}) == "n2");
  }
}

TEST_CASE("the plan for a new resource ends with a primary and its replicas") {
  const cluster::test::replicated c;
  const auto made = make_plan(c.s, {}, node_name{"n1"});
  CHECK_FALSE(made.cut);
  CHECK(cluster::sync_set_of(made.after, c.db)->lags.size() == 2);
  CHECK(cluster::sync_set_of(made.after, c.db)->members.size() == 3);
}

} // namespace troupe::supervisor::by_position_test
