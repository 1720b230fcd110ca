#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::outdated_failures_test {

struct failing_db : test::script {
  failing_db() {
    assemble();
    start("db", "n3");
  }
  void fail() { REQUIRE(done("db", "n3", command::act_end::failed, 6) == refusal::none); }
  void stop_db() {
    stop("db", "n3");
    REQUIRE(done("db", "n3") == refusal::none);
  }
  void change(bool parameters) {
    auto next = s.config().value;
    if (parameters) next.resources[0].params["port"] = "5433";
    next.resources[0].priority = 1;
    REQUIRE(operator_says(command::config_set{s.version_of(configuration_key{}), next}) == refusal::none);
  }
  [[nodiscard]] bool has_failure() const {
    return s.find(failure_key{resource_name{"db"}, node_name{"n3"}}) != nullptr;
  }
};

TEST_CASE("failures expire when the parameters change") {
  for (bool parameters : {false, true}) {
    failing_db c;
    c.fail();
    c.stop_db();
    c.change(parameters);
    CHECK(c.has_failure() == !parameters);
  }
}

TEST_CASE("the failure of an instance with old parameters expires when the instance has stopped") {
  failing_db c;
  SUBCASE("it failed before the change") {
    c.fail();
    c.change(true);
  }
  SUBCASE("it failed after the change") {
    c.change(true);
    c.fail();
  }
  CHECK(c.has_failure());
  c.stop_db();
  CHECK_FALSE(c.has_failure());

  c.start("db", "n3");
  c.fail();
  c.stop_db();
  CHECK(c.has_failure());
}

TEST_CASE("a failure that cost a node outlives a change of the parameters") {
  failing_db c;
  c.fail();
  c.lose("n3");
  c.attempt("n3");
  REQUIRE(c.prove("n3") == refusal::none);
  c.change(true);
  CHECK(c.has_failure());
}

} // namespace troupe::cluster::outdated_failures_test
