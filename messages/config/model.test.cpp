#include "messages/config/model.hpp"

#include "messages/config/ordering.hpp"

#include <doctest/doctest.h>

namespace troupe::config::model_test {

// The group g has a, b and c. The numbered clone n has p and q.
cluster example() {
  cluster c;
  for (const auto* name : {"a", "b", "c", "p", "q", "x", "y"}) c.resources.emplace_back().name = resource_name{name};
  c.groups = {{group_name{"g"}, {resource_name{"a"}, resource_name{"b"}, resource_name{"c"}}, {}},
              {group_name{"n"}, {resource_name{"p"}, resource_name{"q"}}, {}, true}};
  return c;
}

std::string reached(const cluster& c, const char* from, dependency_rules rules,
                    dependency_walk::direction to = dependency_walk::to_dependents) {
  const model m(c);
  std::string out;
  for (const auto* r : dependency_walk(to, std::move(rules)).add(m.named(from))) out += r->name;
  std::ranges::sort(out);
  return out;
}

TEST_CASE("the model resolves resources, groups and undefined names") {
  auto c = example();
  c.groups[0].clone.emplace().notify = true;
  c.orders = {{.first = "missing", .then = "g"}};
  const model m(c);
  CHECK(m.members("g") == c.groups[0].members);
  CHECK(m.members("x") == std::vector{resource_name{"x"}});
  CHECK(m.members("missing").empty());
  CHECK(m.group_of(resource_name{"b"}) == "g");
  CHECK(m.group_of(resource_name{"x"}).empty());
  CHECK(m.named("b").clone == &*c.groups[0].clone);
  CHECK(m.action_order().predecessors(resource_name{"a"}).empty());
  CHECK(&m.action_order() == &m.action_order());
}

TEST_CASE("a walk follows groups by its rules") {
  auto c = example();
  c.resources[0].promotable.emplace();
  CHECK(reached(c, "b", {}) == "bc");
  CHECK(reached(c, "b", {}, dependency_walk::to_dependencies) == "ab");
  CHECK(reached(c, "c", {.whole_groups = true}) == "abc");
  CHECK(reached(c, "c", {.promotions = true}) == "abc");
  CHECK(reached(c, "p", {}) == "p");
}

TEST_CASE("a walk follows constraints by its rules") {
  auto c = example();
  c.orders = {{.first = "g", .then = "x", .or_first = {"n"}}};
  c.colocations = {{.what = "y", .what_role = {}, .with = "x", .with_role = {}}};
  const auto all = [](const auto&) { return true; };
  CHECK(reached(c, "c", {.order = all}) == "cx");
  CHECK(reached(c, "c", {.order = all, .colocation = all}) == "cxy");
  CHECK(reached(c, "p", {.order = all}) == "px");
  CHECK(reached(c, "p", {.order = all, .alternatives = false}) == "p");
  CHECK(reached(c, "p", {.order = all, .instances = false}) == "p");
  CHECK(reached(c, "y", {.order = all, .colocation = all}, dependency_walk::to_dependencies) == "abcpqxy");
  CHECK(reached(c, "x", {.order = all, .alternatives = false}, dependency_walk::to_dependencies) == "abcx");
}

} // namespace troupe::config::model_test
