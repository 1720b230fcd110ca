// An excuse covers one resource or node, and ends with its reason.
#include "conf/timers.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::excuses_test {

using namespace judges_test;
using command::directive_kind;

void commit(court& c, const command::body& what, const char* by = "n1") {
  REQUIRE(c.log.say(what, by) == refusal::none);
  c.tell(what, by);
}

// True in the subcases in which the directive concerns db on n1.
bool set_some_maintenance(court& c) {
  std::string subject;
  SUBCASE("of the resource") {
    subject = "db";
  }
  SUBCASE("of its node") {
    subject = "n1";
  }
  SUBCASE("of another resource") {
    subject = "other";
  }
  SUBCASE("of another node") {
    subject = "n3";
  }
  commit(c, command::directive{.kind = directive_kind::maintenance, .subject = subject});
  return subject == "db" || subject == "n1";
}

config::cluster plain_resources() {
  auto c = cluster::test::three_nodes();
  c.resources.assign(3, config::resource(c.resources.front()));
  c.resources[1].name.text = "other";
  c.resources[2].name.text = "redis";
  return c;
}

void assign_db(court& c, const char* node) {
  commit(c, command::assigned{{{resource_name{"db"}, {{node_name{node}}}}}});
}

TEST_CASE("excuses: maintenance and the stop without quorum") {
  court c(lone_nodes(), plain_resources());
  c.start("db", n1);
  const bool excused = set_some_maintenance(c);
  c.truth(truth_kind::power_off, n2);
  c.truth(truth_kind::power_off, n3);
  c.now += 60s;
  c.begins(n1, "db", "monitor-7.1", "monitor");
  CHECK(c.verdict().empty() == excused);
}

TEST_CASE("excuses: a partition ends quorum unless another node relays") {
  for (const auto& others : {nodes{name_of(n2)}, nodes{name_of(n2), name_of(n3)}}) {
    court c(lone_nodes());
    c.start("db", n1);
    c.judge->struck(c.now, {{}, 40s, faults::partition{{name_of(n1)}, others}});
    c.now += 30s;
    c.begins(n1, "db", "monitor-7.1", "monitor");
    CHECK(c.verdict().empty() == (others.size() == 1));
  }
}

TEST_CASE("excuses: maintenance and a second copy") {
  court c(found_twice(), plain_resources());
  c.start("db", n2);
  const bool excused = set_some_maintenance(c);
  c.truth(truth_kind::service_started, n1, "db", truth_cause::system_start);
  commit(c, command::report{name_of(n1),
                            c.log.session("n1"),
                            c.log.node("n1").reports + 1,
                            {command::probed{resource_name{"db"}, 0, command::finding::started}}});
  pass(c, 10s);
  CHECK(c.verdict().empty() == excused);
}

TEST_CASE("excuses: maintenance and a needless move") {
  court c(sound_moves(), plain_resources());
  assign_db(c, "n1");
  c.start("db", n1);
  const bool excused = set_some_maintenance(c);
  assign_db(c, "n2");
  CHECK(c.verdict().empty() == excused);
}

TEST_CASE("excuses: maintenance and the order of stops") {
  auto config = plain_resources();
  config.orders.push_back({.first = "redis", .then = "db"});
  court c(order_and_place(), config);
  c.start("redis", n2);
  c.start("db", n1);
  const bool excused = set_some_maintenance(c);
  c.stop("redis", n2);
  CHECK(c.verdict().empty() == excused);
}

TEST_CASE("excuses: a pause covers a second copy only until the watchdog must have fired") {
  auto config = plain_resources();
  config.resources[0].accepts.insert(config::proof_kind::watchdog);
  court c(single_active(), config);
  c.start("db", n1);
  c.truth(truth_kind::paused, n1, {}, truth_cause::clock_stops);
  c.truth(truth_kind::service_started, n2, "db");
  c.now += 100s;
  c.truth(truth_kind::resumed, n1);
  const auto fires = c.now + conf::timers_of(config).lease_lasts;
  c.judge->each_second(fires - 1s);
  CHECK(c.verdict().empty());
  c.judge->each_second(fires);
  CHECK(c.verdict() == "I3 db runs on n1 n2 and may run on 1");
}

TEST_CASE("excuses: an earlier fault does not cover a loss during a short freeze") {
  court c(stalls_tolerated());
  c.judge->struck(c.now, {{}, 5s, faults::partition{}});
  std::string expected;
  SUBCASE("just before") {
    c.now += 10s;
  }
  SUBCASE("long before") {
    c.now += 50s;
    expected = "I9 n2 is declared lost during a tolerated fault";
  }
  c.judge->struck(c.now, {{}, 5s, faults::disk_hangs{name_of(n2)}});
  c.now += 3s;
  c.lose("n2");
  CHECK(c.verdict() == expected);
}

TEST_CASE("excuses: a failed power-on is still owed") {
  court c(switched_on_again());
  c.truth(truth_kind::power_off, n1);
  c.judge->operation({c.now, n2, 1, "fence::power", "7-on.1", "on", "n1", 1, {}});
  std::size_t expected = 0;
  SUBCASE("the machine stays off") {
    expected = 1;
  }
  SUBCASE("an operator powers it on") {
    c.truth(truth_kind::power_on, n1);
  }
  c.judge->actors(c.now + 60s, n2, {});
  CHECK(c.judge->found().size() == expected);
}

} // namespace troupe::sim::excuses_test
