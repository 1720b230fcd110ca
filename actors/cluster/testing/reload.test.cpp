#include "actors/cluster/reload.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::reload_test {

const resource_name database{"db"};

refusal set_size(test::script& c, const std::string& size, bool reloadable = true) {
  command::config_set change{c.s.version_of(configuration_key{}), c.s.config().value};
  change.configuration.resources.at(0).params["size"] = size;
  if (reloadable) change.reloadable = {database};
  return c.operator_says(change);
}

TEST_CASE("an instance takes a new definition only after a reload with that definition") {
  test::script c;
  c.assemble();
  c.run("db", "n1");
  auto old = c.held("db", "n1")->definition;
  REQUIRE(set_size(c, "2") == refusal::none);
  command::reloaded result{database, 0, c.s.index()};
  CHECK(due_reloads(c.s).size() == 1);
  std::size_t still_due = 0;
  auto expected = old;
  SUBCASE("success") {
    expected = result.definition;
  }
  SUBCASE("failure") {
    result.ok = false;
  }
  SUBCASE("another reloadable change") {
    REQUIRE(set_size(c, "3") == refusal::none);
    still_due = 1;
  }
  SUBCASE("a change that needs a restart is not hidden by a later reloadable one") {
    REQUIRE(set_size(c, "3", false) == refusal::none);
    REQUIRE(set_size(c, "4") == refusal::none);
  }
  REQUIRE(c.report("n1", {result}) == refusal::none);
  CHECK(c.held("db", "n1")->definition == expected);
  CHECK(std::holds_alternative<running>(c.held("db", "n1")->now) == result.ok);
  CHECK((c.s.find(definition_key{database, old}) != nullptr) == (expected == old));
  CHECK(due_reloads(c.s).size() == still_due);
}

TEST_CASE("a parameter change during a live migration is still due after it") {
  for (const bool reloadable : {true, false}) {
    auto config = test::three_nodes();
    config.resources.at(0).migrate = std::chrono::minutes{5};
    test::script c(config);
    c.assemble();
    c.run("db", "n1");
    const auto old = c.held("db", "n1")->definition;
    REQUIRE(c.migrate("db", "n1", "n2") == refusal::none);
    REQUIRE(set_size(c, "2", reloadable) == refusal::none);
    c.done("db", "n1");
    c.run("db", "n2");
    CHECK(c.held("db", "n2")->definition == old);
    CHECK(due_reloads(c.s).size() == (reloadable ? 1 : 0));
  }
}

} // namespace troupe::cluster::reload_test
