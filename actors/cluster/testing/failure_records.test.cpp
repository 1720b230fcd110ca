// How long the record of a failure lasts, and which date it shows.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/ledger/status_view.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::failure_records_test {

using namespace test;

const failure_key db_on_n3{resource_name{"db"}, node_name{"n3"}};

struct failed_start : script {
  failed_start() {
    assemble();
    start("db", "n3");
    done("db", "n3", command::act_end::failed, 1);
  }
  void stop_db() {
    stop("db", "n3");
    done("db", "n3");
  }
  void remove(const std::string& name) {
    auto next = s.config().value;
    std::erase_if(next.resources, [&](const auto& r) { return r.name.text == name; });
    std::erase_if(next.nodes, [&](const auto& n) { return n.name.text == name; });
    for (auto& device : next.devices) std::erase(device.targets, node_name{name});
    REQUIRE(operator_says(command::config_set{s.version_of(configuration_key{}), next}) == refusal::none);
  }
};

TEST_CASE("failures are removed with their resource or node") {
  failed_start c;
  c.remove("redis");
  REQUIRE(c.s.find(db_on_n3));
  CHECK(c.s.find(db_on_n3)->value.operation == failed_operation::start);
  SUBCASE("a stopped resource") {
    c.stop_db();
    c.remove("db");
  }
  SUBCASE("an active resource, after it has stopped") {
    c.remove("db");
    CHECK(c.s.find(db_on_n3));
    c.stop_db();
  }
  SUBCASE("a node") {
    c.stop_db();
    c.say(command::node_left{db_on_n3.node, c.session("n3")}, "n3");
    c.remove("n3");
  }
  CHECK(c.s.all<failure_key>().empty());
}

TEST_CASE("failed starts outlast failure-timeout until the resource runs") {
  auto configuration = three_nodes();
  std::ranges::find(configuration.resources, db_on_n3.resource, &config::resource::name)->failure_timeout = 10s;
  script c(configuration);
  c.assemble();
  c.start("db", "n3");
  c.done("db", "n3", command::act_end::failed, 1);
  c.stop("db", "n3");
  c.done("db", "n3");
  c.clock += 11s;
  c.say(command::tick{});
  CHECK(status_of(c.s).failures.empty());
  CHECK(next_deadline(c.s).value_or(stamp::max()) > c.s.now());
  REQUIRE(c.s.find(db_on_n3) != nullptr);
  CHECK(c.s.find(db_on_n3)->value.count == 0);
  CHECK(c.s.find(db_on_n3)->value.failed_starts == 1);
  c.run("db", "n1");
  CHECK(next_deadline(c.s).value() <= c.s.now());
  c.say(command::tick{});
  CHECK(c.s.all<failure_key>().empty());
}

TEST_CASE("a failure keeps its date after cold starts") {
  failed_start c;
  const auto failed_at = c.clock;
  for (std::size_t starts = 1; starts <= max_clock_periods; ++starts) {
    c.clock += 1s;
    const std::chrono::hours downtime(starts);
    c.say(command::calendars{downtime, {}});
    auto status = status_of(c.s);
    show_dates(status, c.s, c.clock);
    REQUIRE(status.failures.at(0).last == failed_at);
    REQUIRE(status.now == c.clock + downtime);
  }
  c.say(command::calendars{1min, {}});
  CHECK(c.s.find(clock_history_key{})->value.periods.size() == max_clock_periods);
}

} // namespace troupe::cluster::failure_records_test
