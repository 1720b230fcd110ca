// Readiness, probes and host faults, through the kernel and ready().
#include "actors/cluster/readiness.hpp"

#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/config/model.hpp"

namespace troupe::supervisor::readiness_test {

using namespace ready_test;
using command::check_after, command::check_result;

config::resource with_check(const char* name) {
  auto r = plain(name);
  r.check.emplace().tcp = "127.0.0.1:1";
  return r;
}

// app is ordered after db, and both have a health check. The agent of db has started.
struct warming : planned {
  warming()
    : planned([] {
      auto c = of({with_check("db"), with_check("app")});
      c.orders = {ordered("db", "app")};
      return c;
    }()) {
    assign("db", {"n1"});
    assign("app", {"n2"});
    REQUIRE(settle() == lines{"start db n1"});
  }
  const cluster::check_wait* wait_of(const char* r, const char* n) const { return cluster::check_wait_of(*held(r, n)); }
  void check(const char* r, const char* n, check_result result) {
    const auto* wait = wait_of(r, n);
    REQUIRE(wait != nullptr);
    REQUIRE(report(n, {command::checked{resource_name{r}, 0, wait->id, wait->after, result, 1, "cold"}}) ==
            refusal::none);
    note();
  }
  void bring_up() {
    check("db", "n1", check_result::passed);
    REQUIRE(settle() == lines{"start app n2"});
    check("app", "n2", check_result::passed);
  }
  void rejoin(const char* n, finding db) {
    join(n), note();
    probe(n, "db", db), note();
    probe(n, "app"), note();
  }
  const cluster::failures& db_failures() const {
    return s.find(cluster::failure_key{resource_name{"db"}, node_name{"n1"}})->value;
  }
};

TEST_CASE("readiness: a dependent waits for the check, also after a new session") {
  warming c;
  CHECK(c.waits("db") == hold::health_check);
  CHECK_FALSE(c.held("db", "n1")->open);
  c.check("db", "n1", check_result::pending);
  CHECK(c.wait_of("db", "n1")->error == "cold");
  c.rejoin("n1", finding::started);
  CHECK(c.go().empty());
  c.check("db", "n1", check_result::passed);
  CHECK(c.go() == lines{"start app n2"});
}

TEST_CASE("readiness: a start that a new session has interrupted needs the check too") {
  warming c;
  c.check("db", "n1", check_result::passed);
  REQUIRE(c.go() == lines{"start app n2"});
  c.join("n2");
  c.probe("n2", "app", finding::started);
  CHECK(cluster::unconfirmed_action(*c.held("app", "n2")) == action::start);
}

TEST_CASE("readiness: a waiting instance is stopped at once when its dependency fails") {
  warming c;
  c.check("db", "n1", check_result::passed);
  c.settle();
  c.monitor_fails("db", "n1");
  CHECK(c.settle() == lines{"stop app n2", "stop db n1", "start db n1"});
}

TEST_CASE("readiness: a timeout or a crash during the wait is a failed start, until a check passes") {
  warming c;
  c.check("db", "n1", check_result::failed);
  CHECK(c.settle() == lines{"stop db n1", "start db n1"});
  c.monitor_fails("db", "n1");
  CHECK(c.settle() == lines{"stop db n1", "start db n1"});
  CHECK(c.db_failures().failed_starts == 2);
  CHECK(c.db_failures().unrecovered);
  c.check("db", "n1", check_result::passed);
  CHECK(c.db_failures().failed_starts == 0);
  CHECK_FALSE(c.db_failures().unrecovered);
}

TEST_CASE("readiness: during a repeated check dependents keep running, and none starts") {
  warming c;
  c.bring_up();
  auto expected = check_after::reload;
  SUBCASE("after a reload") {
    command::config_set change{c.s.version_of(cluster::configuration_key{}), c.s.config().value};
    change.configuration.resources.at(1).params["size"] = "2";
    change.reloadable = {resource_name{"db"}};
    REQUIRE(c.operator_says(change) == refusal::none);
    c.note();
    c.report("n1", {command::reloaded{resource_name{"db"}, 0, c.s.version_of(cluster::configuration_key{})}});
  }
  SUBCASE("after systemd has restarted the unit") {
    expected = check_after::unit_restart;
    c.report("n1", {command::checked{resource_name{"db"}, 0, {}, expected, check_result::pending}});
  }
  c.note();
  REQUIRE(c.wait_of("db", "n1") != nullptr);
  CHECK(c.wait_of("db", "n1")->after == expected);
  CHECK(c.go().empty());
  c.monitor_fails("app", "n2");
  CHECK(c.settle() == lines{"stop app n2"});
  c.check("db", "n1", check_result::failed);
  CHECK(c.db_failures().operation == cluster::failed_operation::monitor);
  CHECK(c.go() == lines{"stop db n1"});
}

TEST_CASE("readiness: the loss of the node during the wait counts as a lost start") {
  warming c;
  c.lose("n1");
  REQUIRE(c.attempt("n1") == refusal::none);
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(c.db_failures().lost_starts == 1);
}

TEST_CASE("readiness: the result of an earlier wait is ignored") {
  warming c;
  const auto earlier = c.wait_of("db", "n1")->id;
  c.check("db", "n1", check_result::failed);
  c.settle();
  c.report("n1", {command::checked{resource_name{"db"}, 0, earlier, check_after::start, check_result::passed}});
  CHECK(c.wait_of("db", "n1") != nullptr);
}

TEST_CASE("readiness: a promotion waits for the check of the start, and then for its own") {
  auto db = with_check("db");
  db.promotable.emplace();
  auto cluster = of({db, plain("app")});
  cluster.orders = {ordered("db", "app")};
  cluster.orders[0].first_action = action::promote;
  planned c(cluster);
  c.assign("db", {"n1"}, role::promoted);
  c.assign("app", {"n1"});
  for (const auto* due : {"start db n1", "promote db n1"}) {
    CHECK(c.settle() == lines{due});
    const auto wait = *cluster::check_wait_of(*c.held("db", "n1"));
    c.report("n1", {command::checked{db.name, 0, wait.id, wait.after, check_result::passed}});
    c.note();
  }
  CHECK(c.settle() == lines{"start app n1"});
}

TEST_CASE("a probe neither heals a failed instance nor ends a block") {
  warming c;
  c.bring_up();
  SUBCASE("a failed monitor") {
    c.monitor_fails("db", "n1");
    c.rejoin("n1", finding::started);
    CHECK(c.go() == lines{"stop app n2"});
  }
  for (auto found : {finding::started, finding::failed, finding::not_held}) {
    warming b;
    b.bring_up();
    b.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", config::consequence::block}});
    b.rejoin("n1", found);
    CHECK(b.settle() == lines{"stop app n2"});
    CHECK(b.waits("db") == hold::not_touched);
    b.operator_says(command::cleanup{}), b.note();
    CHECK(b.settle() == lines{"stop db n1", "start db n1"});
  }
}

TEST_CASE("a node that cannot launch agents keeps its resources and gets no new ones") {
  planned c(of({plain("new"), plain("old")}));
  c.assign("old", {"n1"});
  c.settle();
  c.assign("new", {"n1"});
  REQUIRE(c.go() == lines{"start new n1"});
  auto report_host = [&](const char* error) {
    c.say(command::report{node_name{"n1"}, c.session("n1"), c.node("n1").reports + 1, {}, command::host_status{error}});
    c.note();
  };
  report_host("no space");
  CHECK(c.go() == lines{"withdraw new n1"});
  c.end("new", "n1", command::act_end::not_run);
  CHECK(c.waits("new") == hold::launch_fault);
  for (const auto& item : scheduler::place_cluster(c.s).items)
    CHECK((item.places.at(0).node.text == "n1") == (item.resource.text == "old"));
  report_host("");
  CHECK(c.go() == lines{"start new n1"});
}

TEST_CASE("actions are due in the order of priority, which passes to the resources that come before") {
  auto c = of({plain("a"), plain("disk"), plain("ip"), plain("storage"), plain("web"), plain("z")});
  c.resources[2].priority = 100;
  c.resources[0].priority = -1;
  c.groups = {{config::group_name{"g"}, {resource_name{"disk"}, resource_name{"ip"}, resource_name{"web"}}, {}}};
  c.orders = {ordered("storage", "g")};
  const config::model found(c);
  std::vector<std::int32_t> all;
  all.reserve(c.resources.size());
  for (const auto& r : c.resources) all.push_back(found.priority_of(r.name));
  CHECK(all == std::vector{-1, 100, 100, 100, 0, 0});
  planned p(c);
  for (const auto* name : {"a", "storage", "z"}) p.assign(name, {"n1"});
  CHECK(p.go() == lines{"start storage n1", "start z n1", "start a n1"});
}

} // namespace troupe::supervisor::readiness_test
