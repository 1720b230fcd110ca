// Fence devices and watchdogs: who may use them, and how.
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

namespace {

config::cluster with_two_levels() {
  auto c = cluster::test::three_nodes();
  for (std::uint32_t level : {1U, 2U}) {
    config::fence_device d;
    d.name = device_name{"level-" + std::to_string(level)};
    d.agent = "fence_sim";
    d.level = level;
    d.targets = {node_name{"n1"}};
    c.devices.push_back(d);
  }
  return c;
}

void tries_in_vain(court& c, const char* by, std::uint32_t level) {
  command::fence_attempt a{node_name{"n1"}, c.log.node("n1").boot, node_name{by}, c.log.session(by), level};
  c.log.say(a);
  c.tell(a);
  command::fence_failed f{node_name{"n1"}, c.log.attempt_id("n1"), "it says no"};
  c.log.say(f, by);
  c.tell(f, by);
}

} // namespace

TEST_CASE("I8: a device that fails, and others that could be tried") {
  court c(other_ways(), with_two_levels());
  c.start("db", n1);
  c.lose("n1");
  SUBCASE("are") {
    for (int round = 0; round < 3; ++round)
      for (auto by : {"n2", "n3"}) tries_in_vain(c, by, 1), tries_in_vain(c, by, 2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("are not, if each node always gets the same level") {
    for (int round = 0; round < 2; ++round) tries_in_vain(c, "n2", 1), tries_in_vain(c, "n3", 2);
    tries_in_vain(c, "n2", 1);
    CHECK(c.verdict() == "I8 n2 has tried 3 times to fence n1 at level 1, and n3 only 0 times at level 1");
  }
}

TEST_CASE("I9: a fencing whose order was taken back") {
  court c(no_needless_fencing());
  command::command ordered;
  ordered.from.level = c.log.s.constitution().level;
  ordered.from.at = c.log.clock;
  ordered.from.why = reason::operator_request;
  ordered.from.by = {node_name{"n1"}, "root (0)"};
  ordered.what =
      command::fence_attempt{node_name{"n1"}, c.log.node("n1").boot, node_name{"n2"}, c.log.session("n2"), 1};
  REQUIRE(cluster::apply(c.log.s, c.log.s.index().next(), ordered).answer.refused == refusal::none);
  auto time_passes = [&](duration by) {
    for (auto end = c.now + by; c.now < end;) pass(c, 200ms);
  };
  time_passes(1s);
  CHECK(c.verdict().empty());
  time_passes(2s);
  CHECK(c.verdict() == "I9 n1 is still being fenced, and the order for that was taken back");
}

TEST_CASE("I9: a watchdog that resets a machine") {
  court c(no_needless_resets());
  SUBCASE("which stood still") {
    c.truth(truth_kind::paused, n2);
    c.now += 12s;
    c.truth(truth_kind::power_off, n2, {}, truth_cause::watchdog);
    CHECK(c.verdict().empty());
  }
  SUBCASE("which was well") {
    c.truth(truth_kind::power_off, n2, {}, truth_cause::watchdog);
    CHECK(c.verdict() == "I9 n2 is reset by its watchdog, and all machines are well");
  }
}

TEST_CASE("I4: what takes a watchdog's word, and its lease") {
  auto with = cluster::test::three_nodes();
  with.resources[0].accepts.insert(config::proof_kind::watchdog);
  court c(guarded(), with);
  c.start("db", n1);
  std::string expected;
  SUBCASE("is there") {
    c.log.say(command::lease{node_name{"n1"}, c.log.session("n1"), c.log.s.index(), 60s});
  }
  SUBCASE("is not there") {
    expected = "I4 db takes a watchdog's word, and nothing guards it on n1";
  }
  pass(c, 12s);
  CHECK(c.verdict() == expected);
}

TEST_CASE("I14: what is given to a node that may not act yet") {
  court c(sound_moves());
  auto assign = [&](const char* to) {
    command::assigned a{{{resource_name{"db"}, {{node_name{to}}}}}};
    c.log.say(a);
    c.tell(a);
  };
  pass(c, 20s);
  c.start("db", n3);
  c.lose("n3");
  c.log.attempt("n3");
  command::fence_failed f{node_name{"n3"}, c.log.attempt_id("n3"), "it says no"};
  c.log.say(f, "n2");
  c.tell(f, "n2");
  c.join("n3"); // it was only cut off
  pass(c, 3s);
  SUBCASE("to another one") {
    assign("n1");
    CHECK(c.verdict().empty());
  }
  SUBCASE("to that one") {
    assign("n3");
    CHECK(c.verdict().find("I14 db is given to n3, which may not act yet, and n1 may") == 0);
  }
}

} // namespace troupe::sim::judges_test
