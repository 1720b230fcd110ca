// What the cluster knows of a service while somebody works on it, and after that.
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::maintenance_test {

using namespace test;

TEST_CASE("what dies in maintenance is known, is no failure, and is looked at anew when the maintenance ends") {
  for (auto subject : {"", "db", "n1"}) {
    CAPTURE(subject);
    script c;
    c.assemble();
    c.run("db", "n1");
    auto monitored = [&](bool healthy) {
      c.report("n1", {command::monitored{resource_name{"db"}, 0, healthy, healthy ? 0 : 7, ""}});
    };
    auto healthy = [&] { return std::get<running>(c.held("db", "n1")->now).healthy; };
    auto failures = [&] {
      auto* f = c.s.find(failure_key{resource_name{"db"}, node_name{"n1"}});
      return f ? f->value.count : 0;
    };
    command::directive d{.kind = command::directive_kind::maintenance, .subject = subject};
    SUBCASE("it was lifted") {
      c.operator_says(d);
      monitored(false);
      CHECK_FALSE(healthy());
      CHECK(failures() == 0);
      d.lifted = true;
      c.operator_says(d);
      CHECK(healthy());
      monitored(false);
      CHECK(failures() == 1);
    }
    SUBCASE("it has expired") {
      d.expires = c.clock + 1h;
      c.operator_says(d);
      monitored(false);
      c.clock += 1h;
      c.say(command::tick{});
      CHECK(healthy());
    }
    SUBCASE("another one goes on") {
      c.operator_says(d);
      c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "redis"});
      monitored(false);
      c.operator_says(
          command::directive{.kind = command::directive_kind::maintenance, .subject = "redis", .lifted = true});
      CHECK_FALSE(healthy());
    }
    SUBCASE("one of something else ends: what has died outside of it stays so") {
      c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "redis"});
      monitored(false);
      c.operator_says(
          command::directive{.kind = command::directive_kind::maintenance, .subject = "redis", .lifted = true});
      CHECK_FALSE(healthy());
      CHECK(failures() == 1);
    }
    SUBCASE("what had failed before is not forgotten") {
      monitored(false);
      CHECK(failures() == 1);
      c.operator_says(d);
      d.lifted = true;
      c.operator_says(d);
      CHECK_FALSE(healthy());
    }
  }
}

TEST_CASE("what was started by hand in maintenance is looked for when that ends, before anything starts") {
  for (auto subject : {"", "db", "n2"}) {
    CAPTURE(subject);
    script c;
    c.assemble();
    c.run("db", "n1");
    command::directive d{.kind = command::directive_kind::maintenance, .subject = subject};
    c.operator_says(d);
    CHECK(c.s.all<inventory_key>().empty());
    d.lifted = true;
    c.operator_says(d);
    auto looks_for_db = [&](const char* node) {
      auto* i = c.s.find(inventory_key{node_name{node}});
      return i && std::ranges::find(i->value.pending, resource_name{"db"}) != i->value.pending.end();
    };
    CHECK_FALSE(looks_for_db("n1")); // it is known there
    CHECK(looks_for_db("n2"));
    CHECK(looks_for_db("n3") == (subject != std::string{"n2"}));
    c.report("n2", {command::probed{resource_name{"db"}, 0, command::finding::started, 0}});
    CHECK(c.held("db", "n2") != nullptr);
  }
}

TEST_CASE("an act that was planned before the maintenance, and comes after it, is refused") {
  for (auto subject : {"", "db", "n1"}) {
    CAPTURE(subject);
    command::directive d{.kind = command::directive_kind::maintenance, .subject = subject};
    script c;
    c.assemble();
    c.run("db", "n1");
    c.operator_says(d);
    CHECK(c.stop("db", "n1") == refusal::stale_if);

    d.lifted = true;
    c.operator_says(d);
    CHECK(c.stop("db", "n1") == refusal::none);
  }
}

} // namespace troupe::cluster::maintenance_test
