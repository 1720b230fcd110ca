#include "actors/cluster/rules/restore_conflicts.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::restore_test {

using kind = command::directive_kind;

command::directive wanted(const char* subject, config::role role) {
  return {.kind = kind::target_role, .subject = subject, .role = role};
}

command::attribute_item rack(const char* value) {
  return {node_name{"n1"}, command::lifetime::forever, "rack", value};
}

TEST_CASE("restore: it conflicts with exactly the newer requests that it would undo") {
  auto configuration = test::three_nodes();
  configuration.groups = {{config::group_name{"g"}, {resource_name{"db"}}, {}}};
  test::script c(configuration);
  c.assemble();
  REQUIRE(c.operator_says(wanted("db", config::role::stopped)) == refusal::none); // the preview shows this one
  command::config_set restore{.configuration = configuration,
                              .restored = {{wanted("db", config::role::started)}, {rack("1")}, c.s.index()}};
  std::vector<std::string> expected;
  SUBCASE("unrelated requests") {
    c.operator_says(wanted("redis", config::role::stopped));
    c.operator_says(command::directive{kind::standby, "n2"});
    c.operator_says(command::attributes{{rack("1")}});
  }
  SUBCASE("a stop") {
    c.operator_says(wanted("db", config::role::stopped));
    expected = {"db: start or stop request"};
  }
  SUBCASE("a stop of the group") {
    c.operator_says(wanted("g", config::role::stopped));
    expected = {"g: start or stop request"};
  }
  SUBCASE("maintenance of a group that the restore dissolves") {
    restore.configuration.groups.clear();
    c.operator_says(command::directive{kind::maintenance, "g"});
    expected = {"g: maintenance"};
  }
  SUBCASE("an attribute") {
    c.operator_says(command::attributes{{rack("2")}});
    expected = {"n1: attribute rack"};
  }
  CHECK(restore_conflicts(c.s, restore) == expected);
  CHECK(c.operator_says(restore) == (expected.empty() ? refusal::none : refusal::stale_if));
}

} // namespace troupe::cluster::restore_test
