#include "tools/sim/judges/testing/court.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::policies_test {

using namespace judges_test;
using config::consequence;

const resource_name db_name{"db"};

config::cluster with_policy(consequence policy) {
  auto c = cluster::test::three_nodes();
  c.resources[0].monitors.push_back({10s, 5s, {}, 0, 0, {}, policy});
  return c;
}

// The kernel applies another policy than the reported one if `applied` differs.
void fail_monitor(court& c, consequence reported, consequence applied) {
  c.start("db", n1);
  REQUIRE(c.log.report("n1", {command::monitored{db_name, 0, false, 1, {}, applied}}) == refusal::none);
  c.tell(
      command::report{name_of(n1), c.log.session("n1"), 0, {command::monitored{db_name, 0, false, 1, {}, reported}}});
}

TEST_CASE("policies: each on-fail has its own consequence") {
  const std::array policies{consequence::block, consequence::stop, consequence::standby, consequence::fence};
  for (auto configured : policies)
    for (auto applied : policies) {
      court c(failure_policies(), with_policy(configured));
      fail_monitor(c, configured, applied);
      CHECK(c.verdict().empty() == (configured == applied));
    }
}

TEST_CASE("policies: a block holds until a cleanup of its resource") {
  for (const auto* cleaned : {"db", "redis"}) {
    court c(failure_policies(), with_policy(consequence::block));
    fail_monitor(c, consequence::block, consequence::block);
    let_pass(c, command::cleanup{resource_name{cleaned}, {}});
    let_pass(c, command::act{c.log.cell("db", "n2"), config::action::start});
    REQUIRE(c.verdict().empty() == (cleaned == db_name.text));
  }
}

TEST_CASE("policies: each on-twice has its own consequence") {
  using enum config::twice_policy;
  auto with = [](config::twice_policy policy) {
    auto c = cluster::test::three_nodes();
    c.resources[0].on_twice = policy;
    return c;
  };
  for (auto configured : {keep, restart, stop, block})
    for (auto applied : {keep, restart, stop, block}) {
      court c(failure_policies(), with(configured)), other(failure_policies(), with(applied));
      c.log = other.log; // the judge keeps the configuration that it has read
      c.start("db", n1);
      c.log.probe("n2", "db", command::finding::started);
      c.tell(command::report{
          name_of(n2), c.log.session("n2"), 0, {command::probed{db_name, 0, command::finding::started}}});
      CHECK(c.verdict().empty() == (configured == applied));
    }
}

} // namespace troupe::sim::policies_test
