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

// Three nodes with the default tolerate, so a resource may be down for 50 s. db has just stopped.
struct outage : court {
  outage()
    : court(serves_while_healthy()) {
    scenario long_run;
    long_run.faults_for = 1h;
    judge->begins(long_run);
    start("db", n1);
    start("redis", n2);
    now += config::default_boot_grace;
    stop("db", n1);
  }
  void strike(fault_kind what, duration lasts = {}) { judge->struck(now, {{}, lasts, std::move(what)}); }
  bool objects_after(duration time) {
    now += time;
    judge->actors(now, n1, {});
    return verdict().starts_with("I8 db has been down");
  }
};

TEST_CASE("availability: faults and requests that concern something else excuse nothing") {
  outage c;
  SUBCASE("a slow disk on one node") {
    c.strike(faults::disk_slow{name_of(n3), 5s});
  }
  SUBCASE("a lasting partition of one node") {
    c.strike(faults::partition{{name_of(n3)}, {}});
  }
  SUBCASE("the agent of another resource") {
    c.strike(faults::agent_hangs{{}, "redis", ""});
  }
  SUBCASE("a fence device that nothing waits for") {
    c.strike(faults::fence_fails{});
  }
  SUBCASE("maintenance of another resource") {
    request(c, directive_kind::maintenance, "redis");
  }
  SUBCASE("standby of one node") {
    request(c, directive_kind::standby, "n3");
  }
  SUBCASE("a healthy node that is fenced without a cause") {
    c.strike(faults::disk_slow{name_of(n3), 5s});
    c.truth(truth_kind::power_off, n1, {}, std::string(by_fencing));
  }
  CHECK_FALSE(c.objects_after(49s));
  CHECK(c.objects_after(2s));
}

TEST_CASE("availability: an excuse ends with its reason") {
  outage c;
  auto ends = c.now + 100s;
  SUBCASE("maintenance") {
    request(c, directive_kind::maintenance, "db");
    CHECK_FALSE(c.objects_after(100s));
    request(c, directive_kind::maintenance, "db", true);
  }
  SUBCASE("standby of every node") {
    for (const auto* node : {"n1", "n2", "n3"}) request(c, directive_kind::standby, node);
    CHECK_FALSE(c.objects_after(100s));
    request(c, directive_kind::standby, "n2", true);
  }
  SUBCASE("a slow start") {
    c.begins(n2, "db", "77", "start");
    CHECK_FALSE(c.objects_after(100s));
    c.ends(n2, "db", "77", "start");
  }
  SUBCASE("no healthy quorum") {
    c.strike(faults::disk_slow{name_of(n3), 5s});
    c.strike(faults::partition{{name_of(n1)}, {name_of(n2)}, true}, 100s);
  }
  SUBCASE("a failing agent") {
    c.strike(faults::agent_fails{{}, "db", "start"}, 100s);
  }
  c.now = ends;
  CHECK_FALSE(c.objects_after(49s));
  CHECK(c.objects_after(2s));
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
  c.truth(truth_kind::power_off, n1, {}, std::string(by_fencing));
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
  c.truth(truth_kind::power_off, n2, {}, std::string(by_fencing));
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
