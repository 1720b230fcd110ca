// Fence devices and watchdogs: who may use them, and how.
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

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

} // namespace troupe::sim::judges_test
