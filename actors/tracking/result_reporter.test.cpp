#include "actors/tracking/result_reporter.hpp"

#include "actors/cluster/testing/tracking.hpp"

#include <doctest/doctest.h>

namespace troupe::tracking::reporter_test {

config::cluster with_address() {
  auto c = cluster::test::three_nodes();
  c.resources = {cluster::test::tracked_address("vip", "10.0.0.200/24")};
  return c;
}

struct bench {
  cluster::test::script log{with_address()};
  result_reporter reporter{node_name{"n1"}};
  address::tracking_results results{
      {{cluster::conditions_of(with_address().resources[0])[0].id, address::verdict::holds}}};
  instant now{};

  bench() {
    reporter.take(log.s);
    join();
  }
  void follow() {
    reporter.take(cluster::delta{log.s.index(), log.s.now(), cluster::changes_of(log.s, log.last.touched), {}});
  }
  void join() {
    REQUIRE(log.join("n1") == refusal::none);
    reporter.session_is(log.session("n1"));
    CHECK(!reporter.has_joined());
    follow();
  }
  bool has_report() { return reporter.next(results, now).has_value(); }
};

TEST_CASE("tracking results are reported once, and again after the node was lost") {
  bench b;
  const auto report = b.reporter.next(b.results, b.now);
  REQUIRE(report.has_value());
  CHECK(!b.has_report());
  REQUIRE(b.log.say(*report) == refusal::none);
  b.reporter.answered(b.log.last.answer, b.now);
  CHECK(!b.has_report());
  b.follow();
  CHECK(!b.has_report());
  b.join();
  CHECK(!b.has_report());

  REQUIRE(b.log.lose("n1") == refusal::none);
  b.follow();
  CHECK(!b.has_report());
  b.join();
  CHECK(b.has_report());
}

TEST_CASE("a tracking report that was not taken is repeated with growing pauses") {
  bench b;
  for (const auto pause : {min_report_pause, 2 * min_report_pause}) {
    REQUIRE(b.has_report());
    b.reporter.answered(std::nullopt, b.now);
    CHECK(!b.has_report());
    CHECK(b.reporter.next_deadline() == b.now + pause);
    b.now += pause;
  }
}

TEST_CASE("a tracking report that was not taken is repeated as soon as the log goes on") {
  bench b;
  REQUIRE(b.has_report());
  b.reporter.answered(std::nullopt, b.now);
  REQUIRE(b.log.join("n2") == refusal::none);
  b.follow();
  CHECK(b.has_report());
}

} // namespace troupe::tracking::reporter_test
