#include "actors/cluster/outages/accounts.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/testing/running_cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::user_judges_test {

TEST_CASE("outage records: one that is missing, too short, too long, too vague or never closed is found") {
  running c(outages_are_recorded);
  c.stop("db", n1);
  c.objects_after(20s);
  c.log.clock += 20s;
  c.start("db", n2);
  const auto falsify = [&](auto change) {
    c.log.say(command::tick{});
    cluster::transaction t(c.log.s, c.log.s.index(), c.log.s.now(), {});
    t.update(cluster::availability_key{resource_name{"db"}}, change);
    t.update(cluster::outage_key{1}, [&](outages::record& o) { o.down = is_in_outage(t.now(), resource_name{"db"}); });
    t.commit();
    c.tell();
  };
  std::string expected;
  SUBCASE("the true record") {}
  SUBCASE("missing") {
    falsify([](outages::availability& a) { a.planned = {}; });
    expected = "no outage is recorded";
  }
  SUBCASE("too short") {
    falsify([](outages::availability& a) { a.planned.downtime = 15s; });
    expected = "only 15.0 s are recorded";
  }
  SUBCASE("too long") {
    falsify([](outages::availability& a) { a.planned.downtime = 30s; });
    expected = "but was in doubt for only 20.0 s";
  }
  SUBCASE("a range of one observation") {
    falsify([](outages::availability& a) { a.planned.downtime += 10s, a.uncertain = 10s; });
  }
  SUBCASE("too vague") {
    falsify([](outages::availability& a) { a.planned.downtime += 1min, a.uncertain = 1min; });
    expected = "but a node was unobserved for only 0.0 s";
  }
  SUBCASE("never closed") {
    falsify([](outages::availability& a) { a.is = outages::service_state::down; });
    expected = "its outage was never closed";
  }
  REQUIRE(c.objects_after(1s) == !expected.empty());
  if (!expected.empty()) CHECK(c.first().text.ends_with(expected));
}

TEST_CASE("outage records: a crashed instance of a clone hides an outage only until its monitor is due") {
  auto monitored = fenced_cluster();
  auto& monitor = monitored.resources[1].monitors.emplace_back();
  monitor.interval = 10s;
  monitor.timeout = 5s;
  for (const auto gap : {14s, 20s}) {
    CAPTURE(gap.count());
    running c(outages_are_recorded, monitored);
    c.stop("redis", n3);
    c.truth(truth_kind::service_stopped, n1, "redis", truth_cause::crash);
    c.stop("redis", n2);
    c.objects_after(gap);
    c.log.clock += gap;
    c.stop("redis", n1);
    c.start("redis", n2);
    CHECK(c.objects_after(1s) == (gap > 15s));
  }
}

TEST_CASE("outage records: a resource is down until the clone instance that it needs has started again") {
  auto colocated = fenced_cluster();
  auto& rule = colocated.colocations.emplace_back();
  rule.what = "db";
  rule.with = "redis";
  rule.weight = score::infinity();
  running c(outages_are_recorded, colocated);
  c.log.report("n1", {command::monitored{resource_name{"redis"}, 0, false, 7}});
  c.stop("redis", n1);
  c.act(config::action::start, "redis", "n1");
  REQUIRE(is_in_outage(c.log.s, resource_name{"db"}));
  CHECK_FALSE(c.objects_after(2s));
  c.done("redis", "n1");
  CHECK_FALSE(is_in_outage(c.log.s, resource_name{"db"}));
  CHECK_FALSE(c.objects_after(2s));
}

} // namespace troupe::sim::user_judges_test
