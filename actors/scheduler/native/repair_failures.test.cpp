// An instance that cannot start holds nothing in place, and is still retried.
#include "actors/cluster/rules/apply.hpp"
#include "actors/scheduler/native/repair_fixture.hpp"

namespace troupe::scheduler::native_repair_failures_test {

using namespace native_fixture;
using config::role;

// `recovered`: the resource has served since.
void starts_fail(world& w, const char* resource, const char* node, std::uint32_t times, bool recovered = false) {
  w.fails(resource, node, times, times);
  cluster::transaction t(w.log.s, w.log.s.index().next(), w.log.clock, {});
  t.update(cluster::failure_key{resource_name{resource}, node_name{node}},
           [&](cluster::failures& f) { f.unrecovered = !recovered; });
  t.commit();
}

// Each start of the resource fails, on whichever node it is tried. Counts how often `watched` is placed elsewhere.
int moves_during_failures(world& w, const char* resource, const char* watched, int failures) {
  std::map<std::string, std::uint32_t> counts;
  int moves = 0;
  for (auto before = committed(w, watched); failures > 0; --failures) {
    const auto node = w.at(resource);
    REQUIRE(node != "-");
    starts_fail(w, resource, node.c_str(), ++counts[node]);
    const auto after = committed(w, watched);
    moves += std::exchange(before, after) != after ? 1 : 0;
  }
  return moves;
}

TEST_CASE("failed start: the best replica replaces a primary that cannot restart") {
  auto c = cluster_of(3, {promotable("db"), plain("vip")});
  c.colocations = {with_primary("vip", "db")};
  world w(c);
  for (auto [node, value] : {std::pair{"n1", "1001"}, {"n2", "990"}, {"n3", "1000"}})
    w.log.say(command::attributes{{{node_name{node}, command::lifetime::forever, "master-db", value}}});
  REQUIRE(committed(w, "db vip") == "n1* n2 n3, n1");
  starts_fail(w, "db", "n1", 1);
  CHECK(w.why("db").rule == decided_by::repair);
  CHECK(w.why("db").gained == std::vector{resource_name{"db"}, resource_name{"vip"}});
  CHECK(committed(w, "db vip") == "n1 n2 n3*, n3");
}

TEST_CASE("failed start: a failed promotion elsewhere is retried") {
  world w(cluster_of(2, {promotable("db")}));
  REQUIRE(committed(w, "db") == "n1* n2");
  w.log.run("db", "n2");
  REQUIRE(w.log.act(config::action::promote, "db", "n2") == refusal::none);
  w.log.done("db", "n2", command::act_end::failed, 1);
  starts_fail(w, "db", "n1", 2);
  CHECK(committed(w, "db") == "n1 n2*");
}

TEST_CASE("failed start: an address leaves an incomplete instance of a clone") {
  auto c = cluster_of(2, {plain("conf"), plain("proxy"), plain("vip")});
  c.locations = {prefers("vip", "n1", 50)};
  SUBCASE("a clone") {
    c.resources[1].clone.emplace();
    c.colocations = {with("vip", "proxy")};
  }
  SUBCASE("a cloned group") {
    c.groups = {group("front", {"conf", "proxy"})};
    c.groups[0].clone.emplace();
    c.colocations = {with("vip", "front")};
  }
  world w(c);
  REQUIRE(committed(w, "vip") == "n1");
  starts_fail(w, "proxy", "n1", 1);
  CHECK(committed(w, "vip proxy") == "n2, n1 n2");
  w.direct(directive_kind::standby, "n2");
  CHECK(committed(w, "vip") == "n1");
  w.lift(directive_kind::standby, "n2");
  const command::directive ban{.kind = directive_kind::ban, .subject = "vip", .node = node_name{"n2"}};
  REQUIRE(w.log.operator_says(ban) == refusal::none);
  CHECK(committed(w, "vip") == "-");
  starts_fail(w, "proxy", "n2", 1);
  CHECK(committed(w, "vip") != "-");
}

TEST_CASE("failed start: nothing waits for an instance whose local predecessor cannot start") {
  auto c = cluster_of(3, {interleaved("api"), interleaved("cache")});
  c.orders = {{.first = "cache", .then = "api"}};
  world w(c);
  starts_fail(w, "cache", "n3", 1);
  CHECK(committed(w, "cache api") == "n1 n2 n3, n1 n2");
}

config::cluster prod_and_test() {
  auto c = cluster_of(2, {plain("prod"), plain("test")});
  c.resources[0].priority = 100;
  c.locations = {prefers("prod", "n1", 50)};
  c.colocations = {with("test", "prod", never)};
  return c;
}

TEST_CASE("failed start: the resource reaches the node of one that must avoid it") {
  world w(prod_and_test());
  REQUIRE(committed(w, "prod test") == "n1, n2");
  starts_fail(w, "prod", "n1", 1);
  CHECK(committed(w, "prod test") == "n2, n1");
  CHECK(moves_during_failures(w, "prod", "test", 12) <= 1);
}

TEST_CASE("failed start: the last node is given up after three tries, and tried again after growing pauses") {
  world w(prod_and_test());
  w.direct(directive_kind::standby, "n2");
  starts_fail(w, "prod", "n1", 2);
  CHECK(committed(w, "prod test") == "n1, -");
  std::uint32_t tries = 3;
  for (const auto pause : {5min, 10min, 20min}) {
    starts_fail(w, "prod", "n1", tries++);
    const auto end = w.log.clock + pause;
    CHECK(cluster::next_deadline(w.log.s) == end);
    w.log.clock = end - 1min;
    w.log.say(command::tick{});
    CHECK(committed(w, "prod test") == "-, n1");
    w.log.clock = end;
    w.log.say(command::tick{});
    CHECK(committed(w, "prod test") == "n1, -");
  }
}

config::cluster group_with_extra(bool critical) {
  auto c = cluster_of(3, {plain("app"), plain("extra")});
  c.resources[1].critical = critical;
  c.groups = {group("web", {"app", "extra"})};
  return c;
}

TEST_CASE("failed start: a group does not move for an optional member") {
  world w(group_with_extra(false));
  CHECK(moves_during_failures(w, "extra", "app", 40) == 0);
}

TEST_CASE("failed start: a group tries each node for a critical member, and then moves rarely") {
  world w(group_with_extra(true));
  CHECK(moves_during_failures(w, "extra", "app", 17) == 2);
  world longer(group_with_extra(true));
  CHECK(moves_during_failures(longer, "extra", "app", 18) == 3);
}

TEST_CASE("failed start: a primary is not demoted again and again for an address that starts nowhere") {
  auto c = cluster_of(3, {promotable("db"), plain("vip")});
  c.colocations = {with_primary("vip", "db")};
  world w(c);
  CHECK(moves_during_failures(w, "vip", "db", 200) == 2);
}

TEST_CASE("failed start: a node with a failure from an earlier outage is tried at once") {
  world w(group_with_extra(true));
  w.direct(directive_kind::standby, "n3");
  starts_fail(w, "extra", "n2", 5, true);
  REQUIRE(committed(w, "app extra") == "n1, n1");
  starts_fail(w, "extra", "n1", 1);
  CHECK(committed(w, "app extra") == "n2, n2");
}

} // namespace troupe::scheduler::native_repair_failures_test
