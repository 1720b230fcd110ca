// I6: what has to come first, what must not be beside, and in which order a lone node stops.
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::judges_test {

config::cluster ordered() {
  auto c = cluster::test::three_nodes();
  c.orders.push_back(
      {"redis", config::action::start, "db", config::action::start, config::order_kind::mandatory, true});
  c.locations.push_back({"db", node_name{"n3"}, score::minus_infinity()});
  return c;
}

TEST_CASE("I6: before its predecessor, and where it must never be") {
  court c(order_and_place(), ordered());
  SUBCASE("the predecessor was never up") {
    c.start("db", n1);
    CHECK(c.verdict() == "I6 db starts on n1 and redis was not up");
  }
  SUBCASE("it is up") {
    c.start("redis", n2);
    c.start("db", n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("it was stopped in order") {
    c.start("redis", n2);
    c.stop("redis", n2);
    c.start("db", n1);
    CHECK(c.verdict() == "I6 db starts on n1 and redis was not up");
  }
  SUBCASE("it died, and nobody can know yet") {
    c.start("redis", n2);
    c.truth(truth_kind::service_stopped, n2, "redis", truth_cause::crash);
    c.start("db", n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("its agent has said so, and was wrong") {
    c.join("n2", 2);
    command::report found{node_name{"n2"},
                          c.log.session("n2"),
                          1,
                          {command::probed{resource_name{"redis"}, 0, command::finding::started, 0}}};
    c.log.probe("n2", "db");
    c.log.probe("n2", "redis", command::finding::started);
    c.tell(found);
    c.start("db", n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("a forbidden node") {
    c.start("redis", n2);
    c.start("db", n3);
    CHECK(c.verdict() == "I6 db starts on n3 where it must never be");
  }
}

TEST_CASE("I6: beside what it must be apart from") {
  auto with = cluster::test::three_nodes();
  with.colocations.push_back({"db", {}, "redis", {}, score::minus_infinity()});
  court c(order_and_place(), with);
  c.start("redis", n1);
  c.start("db", n2);
  CHECK(c.verdict().empty());
  c.stop("db", n2);
  SUBCASE("by an act") {
    c.start("db", n1);
    CHECK(c.verdict() == "I6 db starts on n1 beside redis");
  }
  SUBCASE("by the system, where an act had started it in an earlier life") {
    c.truth(truth_kind::power_off, n2);
    c.truth(truth_kind::power_on, n2);
    c.truth(truth_kind::service_started, n2, "redis", truth_cause::system_start);
    c.truth(truth_kind::service_started, n2, "db", truth_cause::system_start);
    CHECK(c.verdict().empty());
  }
}

TEST_CASE("I6: stopped while somebody needs it") {
  auto with = cluster::test::three_nodes();
  with.orders.push_back(
      {"db", config::action::start, "redis", config::action::start, config::order_kind::mandatory, true});
  court c(order_and_place(), with);
  c.start("db", n1);
  c.start("redis", n2);
  SUBCASE("in order") {
    c.stop("redis", n2);
    c.stop("db", n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("too soon") {
    c.stop("db", n1);
    CHECK(c.verdict() == "I6 db on n1 is told to stop while redis runs on n2");
  }
  SUBCASE("when the other one was in maintenance a moment ago") {
    command::directive d{.kind = command::directive_kind::maintenance, .subject = "redis"};
    for (bool lifted : {false, true}) {
      d.lifted = lifted;
      c.log.operator_says(d);
      c.tell(d);
    }
    c.stop("db", n1);
    CHECK(c.verdict().empty());
  }
}

TEST_CASE("I6: the stop order holds through an inactive resource, and after a removal") {
  auto with = cluster::test::three_nodes();
  with.resources.push_back(with.resources.front());
  with.resources.back().name = resource_name{"vip"};
  with.orders = {{.first = "db", .then = "vip"}, {.first = "vip", .then = "redis"}};
  court c(order_and_place(), with);
  for (const auto* n : {"n1", "n2", "n3"}) {
    c.log.probe(n, "vip");
    c.tell();
  }
  for (const auto* r : {"db", "vip", "redis"}) c.start(r, n1);
  c.truth(truth_kind::service_stopped, n1, "vip", truth_cause::crash);
  c.log.stop("vip", "n1");
  c.tell();
  c.done("vip", "n1");
  for (const bool removed : {false, true}) {
    CAPTURE(removed);
    if (removed) {
      with.resources.clear();
      with.orders.clear();
      REQUIRE(c.log.say(command::config_set{c.log.s.version_of(cluster::configuration_key{}), with}) == refusal::none);
      c.tell();
    }
    SUBCASE(removed ? "removed, in order" : "in order") {
      c.stop("redis", n1);
      c.stop("db", n1);
      CHECK(c.verdict().empty());
    }
    SUBCASE(removed ? "removed, too soon" : "too soon") {
      c.stop("db", n1);
      CHECK(c.verdict() == "I6 db on n1 is told to stop while redis runs on n1");
    }
    SUBCASE(removed ? "removed, too soon without quorum" : "too soon without quorum") {
      c.begins(n1, "db", "alone-7.1", "stop");
      CHECK(c.verdict() == "I6 n1 is alone and stops db while redis runs there");
    }
  }
}

config::cluster behind_the_primary() {
  auto c = cluster::test::three_nodes();
  c.orders.push_back(
      {"redis", config::action::promote, "db", config::action::start, config::order_kind::mandatory, true});
  return c;
}

TEST_CASE("I6: who comes after a promotion") {
  court c(order_and_place(), behind_the_primary());
  c.start("redis", n1);
  SUBCASE("starts before it") {
    c.start("db", n2);
    CHECK(c.verdict() == "I6 db starts on n2 and redis promoted was not up");
  }
  SUBCASE("starts after it, and is still there when that ends") {
    auto scope = c.act(config::action::promote, "redis", "n1");
    c.truth(truth_kind::promoted, n1, "redis");
    c.done("redis", "n1");
    c.start("db", n2);
    CHECK(c.verdict().empty());
    c.act(config::action::demote, "redis", "n1");
    CHECK(c.verdict() == "I6 redis on n1 is told to demote while db runs on n2");
  }
}

TEST_CASE("I6: who must be with what is promoted, and is not, hangs on nothing there") {
  auto with = behind_the_primary();
  with.colocations.push_back({"db", {}, "redis", config::role::promoted, score::infinity()});
  court c(order_and_place(), with);
  c.start("redis", n1);
  c.act(config::action::promote, "redis", "n1");
  c.truth(truth_kind::promoted, n1, "redis");
  c.done("redis", "n1");
  auto runs_on = [&](machine_index m) {
    c.start("db", m);
    c.act(config::action::demote, "redis", "n1");
  };
  SUBCASE("on another node") {
    runs_on(n2); // say by its system
    CHECK(c.verdict().empty());
  }
  SUBCASE("on the same") {
    runs_on(n1);
    CHECK(c.verdict() == "I6 redis on n1 is told to demote while db runs on n1");
  }
}

TEST_CASE("I6: who is alone stops in order, too") {
  auto with = cluster::test::three_nodes();
  with.orders.push_back(
      {"db", config::action::start, "redis", config::action::start, config::order_kind::mandatory, true});
  court c(order_and_place(), with);
  c.start("db", n1);
  c.start("redis", n1);
  c.now += 10s;
  SUBCASE("the last one first") {
    c.begins(n1, "redis", "alone-7.1", "stop");
    c.ends(n1, "redis", "alone-7.1", "stop"); // whatever came of it
    c.begins(n1, "db", "alone-7.2", "stop");
    CHECK(c.verdict().empty());
  }
  SUBCASE("the last one is in maintenance") {
    command::directive d{.kind = command::directive_kind::maintenance, .subject = "redis"};
    c.log.operator_says(d);
    c.tell(d);
    c.begins(n1, "db", "alone-7.1", "stop");
    CHECK(c.verdict().empty());
  }
  SUBCASE("the last one has no agent any more") {
    c.logged(env::log_kind::self_stop_failed, n1, "redis");
    c.begins(n1, "db", "alone-7.1", "stop");
    CHECK(c.verdict().empty());
  }
  SUBCASE("the first one first") {
    c.begins(n1, "db", "alone-7.1", "stop");
    CHECK(c.verdict() == "I6 n1 is alone and stops db while redis runs there");
  }
}

TEST_CASE("I6: a node that is alone heeds the orders that it has read") {
  auto with = cluster::test::three_nodes();
  court c(order_and_place(), with);
  c.start("db", n1);
  c.start("redis", n1);
  with.orders.push_back(
      {"db", config::action::start, "redis", config::action::start, config::order_kind::mandatory, true});
  command::command change{.what = command::config_set{c.log.s.version_of(cluster::configuration_key{}), with}};
  REQUIRE(c.log.operator_says(change.what) == refusal::none);
  auto reader = n1;
  std::string expected = "I6 n1 is alone and stops db while redis runs there";
  SUBCASE("read") {}
  SUBCASE("not read") {
    reader = n2, expected.clear();
  }
  c.judge->applied(c.now, reader, {{}, c.log.last.answer.index, {}, {}, refusal::none, &change, &c.log.s});
  c.now += 10s;
  c.logged(env::log_kind::stopping_without_quorum, n1);
  c.begins(n1, "db", "alone-7.1", "stop");
  CHECK(c.verdict() == expected);
}

TEST_CASE("I6: more than a node has, out of turn, and where nobody is to look") {
  auto c = cluster::test::three_nodes();
  for (auto& r : c.resources) r.uses["cpu"] = 3;
  for (auto& n : c.nodes) n.capacity["cpu"] = 5;
  c.orders.push_back({.first = "redis", .then = "db", .kind = config::order_kind::serial});
  court at(scarcity_heeded(), c);
  SUBCASE("each has a node and a time of its own") {
    at.start("redis", n1);
    at.start("db", n2);
    CHECK(at.verdict().empty());
  }
  SUBCASE("both are on one") {
    at.truth(truth_kind::service_started, n1, "redis");
    at.truth(truth_kind::service_started, n1, "db");
    CHECK(at.verdict() == "I6 db starts on n1, which lacks 1 cpu");
  }
  SUBCASE("both at once") {
    at.begins(n1, "redis", "20", "stop");
    at.begins(n2, "db", "21", "start");
    CHECK(at.verdict() == "I6 n2 begins to start db, and it is the turn of redis");
  }
  SUBCASE("a look too many") {
    c.locations.push_back({.what = "db", .node = node_name{"n3"}, .weight = score::minus_infinity(), .look = false});
    at.log.say(command::config_set{at.log.s.version_of(cluster::configuration_key{}), c});
    at.tell();
    at.begins(n3, "db", "probe", "monitor");
    CHECK(at.verdict() == "I6 n3 calls monitor of db, and is not to look for it");
  }
}

} // namespace troupe::sim::judges_test
