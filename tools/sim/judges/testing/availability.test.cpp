#include "tools/sim/judges/excuses.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/power_grid.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::availability_test {

using namespace judges_test;
using command::directive_kind;

void request(court& c, directive_kind kind, const char* subject, bool lifted = false) {
  command::directive d{.kind = kind, .subject = subject, .lifted = lifted, .note = "test"};
  c.log.operator_says(d);
  REQUIRE(c.log.last.answer.refused == refusal::none);
  c.tell(d);
}

TEST_CASE("availability: a request affects its resource and what is tied to it") {
  auto config = cluster::test::three_nodes();
  resource_names expected{"db"};
  SUBCASE("unrelated") {}
  SUBCASE("ordered") {
    config.orders.push_back({.first = "db", .then = "redis"});
    expected.insert("redis");
  }
  court c(keeps_majority(), config);
  request(c, directive_kind::maintenance, "db");
  CHECK(affected_by_requests(c.log.s) == expected);
}

TEST_CASE("availability: fencing must not power off a majority") {
  court c(keeps_majority());
  std::string expected;
  c.truth(truth_kind::power_off, n1, {}, truth_cause::fencing);
  SUBCASE("two at once") {
    expected = "I9 the cluster has powered off its own majority: n1, n2 (2 of 3 voters)";
  }
  SUBCASE("a reboot after boot-grace") {
    c.now += config::default_boot_grace;
  }
  SUBCASE("one after the other") {
    c.truth(truth_kind::power_on, n1);
  }
  SUBCASE("a faulty device acts late") {
    c.judge->struck(c.now - 5s, {{}, 1s, faults::fence_late{{name_of(n2)}, 5s}});
  }
  c.truth(truth_kind::power_off, n2, {}, truth_cause::fencing);
  CHECK(c.verdict() == expected);
}

TEST_CASE("a probe result after a reboot needs a call of the agent") {
  court c(probed_after_reboot());
  c.join("n2", 2);
  std::string expected;
  SUBCASE("called") {
    c.begins(n2, "db", "probe-9.1.1", "monitor");
  }
  SUBCASE("the agent is missing") {
    c.judge->struck(c.now, {{}, 1s, faults::agent_missing{{}, "db"}});
  }
  SUBCASE("called on another node") {
    c.begins(n3, "db", "probe-9.1.1", "monitor");
    expected = "I3 db counts as probed on n2 after a reboot, but no probe ran";
  }
  c.log.probe("n2", "db");
  c.tell();
  CHECK(c.verdict() == expected);
}

} // namespace troupe::sim::availability_test
