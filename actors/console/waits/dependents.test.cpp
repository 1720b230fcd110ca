#include "actors/console/waits/settled.hpp"

#include <doctest/doctest.h>

namespace troupe::console::dependents_test {

// The group g has the members a, b and c. The resources x and y are single.
config::cluster example() {
  config::cluster c;
  for (const auto* name : {"a", "b", "c", "x", "y"}) c.resources.emplace_back().name = resource_name{name};
  c.groups.emplace_back().name = config::group_name{"g"};
  c.groups[0].members = {resource_name{"a"}, resource_name{"b"}, resource_name{"c"}};
  c.nodes.emplace_back();
  return c;
}

std::string after_stop_of(const config::cluster& c, const char* name) {
  std::string out;
  for (const auto& r : possible_dependents(c, {resource_name{name}})) out += r.text;
  return out;
}

TEST_CASE("dependents: groups and mandatory constraints") {
  auto c = example();
  CHECK(after_stop_of(c, "b") == "bc");
  c.colocations = {{"x", {}, "g", {}}};
  c.orders = {{.first = "y", .then = "g"}};
  CHECK(after_stop_of(c, "c") == "cx");
  CHECK(after_stop_of(c, "x") == "x");
  CHECK(after_stop_of(c, "y") == "abcxy");
  c.orders[0].or_first = {"x"};
  CHECK(after_stop_of(c, "x") == "abcx");
  CHECK(possible_dependents(c, {resource_name{"x"}}, {resource_name{"y"}}).size() == 1);
  c.orders[0].at_least = 2;
  CHECK(possible_dependents(c, {resource_name{"x"}}, {resource_name{"y"}}).size() == 4);
  c.resources[0].promotable.emplace();
  c.orders[0].symmetrical = false;
  CHECK(after_stop_of(c, "y") == "y");
  CHECK(after_stop_of(c, "c") == "abcx");
  c.orders[0].symmetrical = true;
  c.orders[0].kind = config::order_kind::optional;
  c.colocations[0].weight = score{5};
  c.groups[0].numbered = true;
  CHECK(after_stop_of(c, "y") == "y");
  CHECK(after_stop_of(c, "a") == "a");
}

TEST_CASE("dependents: conditions and guests") {
  auto c = example();
  SUBCASE("an attribute") {
    c.locations.emplace_back().what = "b";
    c.locations[0].where = "node == n1";
    CHECK(after_stop_of(c, "x") == "x");
    c.locations[0].where = "pingd > 0";
    CHECK(after_stop_of(c, "x") == "abcx");
    c.locations[0].where = "anywhere";
    c.locations[0].score_of = "pingd";
    CHECK(after_stop_of(c, "x") == "abcx");
  }
  SUBCASE("a track") {
    c.resources.back().tracks.emplace_back();
    CHECK(after_stop_of(c, "x") == "xy");
  }
  SUBCASE("a guest") {
    c.nodes[0].runs_in = resource_name{"y"};
    CHECK(after_stop_of(c, "x") == "x");
    CHECK(after_stop_of(c, "y") == "abcxy");
  }
  CHECK(possible_dependents(c, {}).empty());
}

} // namespace troupe::console::dependents_test
