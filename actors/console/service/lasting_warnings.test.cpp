#include "actors/console/service/lasting_warnings.hpp"

#include "actors/cluster/testing/script.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

#include <doctest/doctest.h>

namespace troupe::lasting_warnings_test {

using console::finding_kind;

static cluster::test::script with_running_resources(bool has_alert) {
  auto c = cluster::test::three_nodes();
  if (has_alert) {
    auto& alert = c.alerts.emplace_back();
    alert.name = config::alert_name{"mail"};
    alert.program = "/a";
    alert.events = {config::alert_event::node};
  }
  cluster::test::script log(c);
  log.assemble();
  log.run("db", "n3");
  return log;
}

static cluster::test::script with_lost_node(bool has_alert) {
  auto log = with_running_resources(has_alert);
  log.lose("n3");
  return log;
}

TEST_CASE("lasting warnings: a forecast that promises no failover is one") {
  const auto log = with_running_resources(true); // without a fence device
  const auto found =
      console::find_warnings(log.s, log.s.now(), {.self = node_name{"n1"}, .unheard = {}, .stopped = {}});
  CHECK(std::ranges::count(found.current, finding_kind::failover_not_assured, &console::finding::kind) == 1);
}

TEST_CASE("lasting warnings: a problem is sent at its second look, and a new leader keeps it") {
  auto log = with_lost_node(true);
  const auto first = console::find_warnings(log.s, log.s.now());
  REQUIRE_FALSE(first.current.empty());
  CHECK(console::lasting_warnings(first, {}).empty());
  CHECK(console::lasting_warnings(first, first.current) == first.current);

  const auto& sent = first.current.front();
  log.say(command::findings_changed{
      node_name{"n1"}, log.session("n1"), command::finding_source::cluster, {console::to_published(sent)}});
  CHECK(console::lasting_warnings(console::find_warnings(log.s, log.s.now()), {}) == std::vector{sent});
}

TEST_CASE("lasting warnings: each failure of a resource stands for itself") {
  auto failed = [](const char* resource, const char* node) {
    return console::finding{
        .kind = finding_kind::start_failed, .node = node_name{node}, .resource = resource_name{resource}};
  };
  console::found_warnings found;
  found.current = {failed("db", "n2")};
  CHECK(console::lasting_warnings(found, {failed("redis", "n2")}).empty());
  CHECK(console::lasting_warnings(found, {failed("db", "n1")}).empty());
  CHECK(console::lasting_warnings(found, {failed("db", "n2")}) == found.current);
}

TEST_CASE("lasting warnings: neither an outage nor the reboot after a fencing is sent again") {
  auto log = with_lost_node(true);
  log.attempt("n3");
  log.prove("n3");
  CHECK(console::find_warnings(log.s, log.s.now() + console::ordinary_reboot / 2).current.empty());
  const auto later = console::find_warnings(log.s, log.s.now() + console::ordinary_reboot).current;
  CHECK(std::ranges::count(later, finding_kind::node_fenced, &console::finding::kind) == 1);
}

TEST_CASE("lasting warnings: a failed instance is no new problem while it is being restarted") {
  auto log = with_running_resources(true);
  const resource_name redis{"redis"};
  const auto failures = [&] {
    return std::ranges::count(console::find_warnings(log.s, log.s.now()).current, finding_kind::resource_failed,
                              &console::finding::kind);
  };
  const auto primary = config::role::promoted, replica = config::role::started;
  log.say(command::assigned{{{redis, {{node_name{"n1"}, 0, primary}, {node_name{"n2"}, 0, replica}}}}});
  for (const auto* name : {"n1", "n2"}) log.run("redis", name);
  log.act(config::action::promote, "redis", "n1");
  log.done("redis", "n1");
  log.report("n2", {command::monitored{redis, 0, false, 7, "gone"}});
  CHECK(failures() == 1);
  REQUIRE(log.stop("redis", "n2") == refusal::none);
  CHECK(failures() == 0);
  SUBCASE("the restart takes too long") {
    log.clock += std::chrono::minutes{2};
    log.say(command::tick{});
  }
  SUBCASE("it is a crash loop") {
    for (int i = 0; i < 2; ++i) {
      log.done("redis", "n2");
      log.run("redis", "n2");
      log.report("n2", {command::monitored{redis, 0, false, 7, "gone"}});
      REQUIRE(log.stop("redis", "n2") == refusal::none);
    }
  }
  CHECK(failures() == 1);
}

TEST_CASE("lasting warnings: nothing is searched without an alert") {
  const auto log = with_lost_node(false);
  CHECK(console::find_warnings(log.s, log.s.now()).current.empty());
}

TEST_CASE("lasting warnings: the leader does not repeat what a node has sent") {
  auto log = with_lost_node(true);
  const auto full = console::to_published({.kind = finding_kind::disk_space_low, .node = node_name{"n2"}});
  REQUIRE(log.say(command::findings_changed{node_name{"n2"}, log.session("n2"), {}, {full}}, "n2") == refusal::none);
  const auto found = console::find_warnings(log.s, log.s.now()).current;
  CHECK(std::ranges::count(found, finding_kind::disk_space_low, &console::finding::kind) == 0);
}

TEST_CASE("lasting warnings: a resource without a failover node is sent until it has one again") {
  auto log = with_running_resources(true);
  const resource_name db{"db"};
  const auto warnings = [&] {
    const auto found = console::find_warnings(log.s, log.s.now());
    auto lasting = console::lasting_warnings(found, found.current);
    std::erase_if(lasting, [](const auto& f) { return f.kind != finding_kind::no_failover_node; });
    return lasting;
  };
  log.say(command::assigned{{{db, {{node_name{"n3"}, 0, config::role::started}}}}});
  CHECK(warnings().empty());
  for (const auto* name : {"n1", "n2"}) {
    log.join(name);
    log.probe(name, "redis");
    log.report(name, {command::probed{db, 0, command::finding::not_held, 5}}); // not installed
  }
  const auto raised = warnings();
  REQUIRE(raised.size() == 1);
  CHECK(raised[0].node == node_name{"n3"});
  CHECK(raised[0].resources == std::vector{db});
  REQUIRE(
      log.say(command::findings_changed{
          node_name{"n1"}, log.session("n1"), command::finding_source::cluster, {console::to_published(raised[0])}}) ==
      refusal::none);
  CHECK(log.s.find(cluster::news_key{log.s.index()}) != nullptr);
  log.operator_says(command::cleanup{db, {}});
  CHECK(warnings().empty());
}

} // namespace troupe::lasting_warnings_test
