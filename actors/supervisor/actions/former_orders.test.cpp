// Stops after a change of the orders. testing/all_orders.test.cpp checks each single change of all small graphs.
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::former_orders_test {

using namespace ready_test;

config::cluster group_of(const std::vector<const char*>& members) {
  std::vector<config::resource> resources;
  for (const auto* name : members) {
    resources.push_back(plain(name));
    resources.back().agent.type = name; // so that no resource replaces another one
  }
  auto c = of(std::move(resources));
  c.groups = {scheduler::native_fixture::group("g", members)};
  return c;
}

config::cluster without_groups(config::cluster c) {
  c.groups.clear();
  return c;
}

struct running : planned {
  explicit running(config::cluster c, std::uint32_t level = known_level)
    : planned(std::move(c), level) {
    assign_all({"n1"});
    settle();
  }
  void change(config::cluster next) {
    REQUIRE(operator_says(command::config_set{s.version_of(cluster::configuration_key{}), std::move(next)}) ==
            refusal::none);
    note();
  }
  void assign_all(const std::vector<const char*>& nodes) {
    for (const auto& r : std::vector(s.config().value.resources)) assign(r.name.text.c_str(), nodes);
  }
  // Each resource stops alone, after the one before it has ended.
  void check_stops(const std::vector<std::string>& sequence) {
    for (const auto& r : sequence) {
      REQUIRE(go() == lines{"stop " + r + " n1"});
      end(r.c_str(), "n1");
    }
  }
};

TEST_CASE("a removed group stops in reverse order, also at a lower level and under a new leader") {
  for (const auto level : {oldest_level, known_level}) {
    running c(group_of({"fs", "db", "app"}), level);
    c.change(of({}));
    c.check_stops({"app"});
    c.ready = readiness();
    c.ready.begin(c.s);
    c.check_stops({"db", "fs"});
  }
}

TEST_CASE("a removed group keeps its order through more changes than there are kept versions") {
  running c(group_of({"fs", "db", "app"}));
  c.change(of({}));
  REQUIRE(c.go() == lines{"stop app n1"});
  for (std::size_t i = 0; i < 2 * cluster::max_kept_versions; ++i) {
    auto next = of({});
    next.late_margin += std::chrono::seconds{i};
    c.change(next);
  }
  CHECK(c.go().empty());
  c.end("app", "n1");
  c.check_stops({"db", "fs"});
}

TEST_CASE("a group that is dissolved and then removed stops in reverse order") {
  running c(group_of({"fs", "db", "app"}));
  c.change(without_groups(c.s.config().value));
  CHECK(c.go().empty());
  c.change(of({}));
  c.check_stops({"app", "db", "fs"});
}

TEST_CASE("a former order stops nothing, and ends when its first resource restarts") {
  running c(group_of({"fs", "app"}));
  c.change(without_groups(c.s.config().value));
  SUBCASE("before a restart") {
    c.assign_all({});
    c.check_stops({"app", "fs"});
  }
  SUBCASE("after a restart") {
    c.assign("fs", {});
    c.check_stops({"fs"});
    c.assign("fs", {"n1"});
    CHECK(c.settle() == lines{"start fs n1"});
    c.assign_all({});
    CHECK(c.go() == lines{"stop app n1", "stop fs n1"});
  }
}

TEST_CASE("a resource that fails waits for its removed dependent") {
  running c(group_of({"fs", "app"}));
  c.change(group_of({"fs"}));
  c.monitor_fails("fs", "n1");
  c.check_stops({"app", "fs"});
}

TEST_CASE("the correction of a group's order applies to the next stop") {
  running c(group_of({"vip", "app", "fs"}));
  c.change(group_of({"vip", "fs", "app"}));
  CHECK(c.go().empty());
  SUBCASE("of the group") {
    c.assign_all({});
  }
  SUBCASE("after its removal") {
    c.change(of({}));
  }
  c.check_stops({"app", "fs", "vip"});
}

TEST_CASE("a former order does not deadlock with the handover to a renamed resource") {
  running c(group_of({"db", "old"}));
  auto next = group_of({"new", "db"});
  next.resources.at(1).agent.type = "old";
  c.change(next);
  for (const auto* n : {"n1", "n2", "n3"}) c.tell(&script::probe, n, "new", finding::not_held);
  c.assign("new", {"n1"});
  CHECK(c.settle() == lines{"stop db n1", "stop old n1", "start new n1", "start db n1"});
}

TEST_CASE("a removed primary is demoted after its dependents, and stops after what its promotion needed") {
  auto config = of({plain("db"), plain("link"), plain("vip")});
  config.resources[0].promotable.emplace();
  config.orders = {ordered("db", "link"), ordered("link", "db"), ordered("db", "vip")};
  config.orders[1].then_action = config.orders[2].first_action = action::promote;
  running c(config);
  c.assign("db", {"n1"}, role::promoted);
  c.settle();
  c.change(of({}));
  c.check_stops({"vip"});
  REQUIRE(c.go() == lines{"demote db n1"});
  c.end("db", "n1");
  c.check_stops({"link", "db"});
}

} // namespace troupe::supervisor::former_orders_test
