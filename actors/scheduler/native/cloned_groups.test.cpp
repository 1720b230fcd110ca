#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::cloned_groups_test {

using namespace native_fixture;

// The cloned group g has the members a and b. The resource x is single, and z is a clone.
config::cluster example() {
  auto c = cluster_of(3, {plain("a"), plain("b"), plain("x"), cloned("z")});
  c.groups = {group("g", {"a", "b"})};
  c.groups[0].clone.emplace();
  return c;
}

std::string stable_places(const config::cluster& c, const std::string& resources) {
  world w(c);
  w.commit();
  CHECK_FALSE(w.commit());
  return w.places(resources);
}

TEST_CASE("cloned group: a location or ticket of a member applies to all its instances") {
  auto c = example();
  c.locations = {prefers("b", "n2", -score::limit)};
  CHECK(stable_places(c, "a b") == "n1 n2 n3, n1 n3");
  c.locations = {prefers("a", "n3", -score::limit)};
  CHECK(stable_places(c, "a b") == "n1 n2, n1 n2");
  c.tickets = {{.name = "site", .what = "b"}};
  CHECK(stable_places(c, "a b") == "n1 n2, -");
}

TEST_CASE("cloned group: a member stays off a node where it is not installed") {
  world w(example());
  w.fails("b", "n3", 1, 0, 5);
  CHECK(w.places("a b") == "n1 n2 n3, n1 n2");
}

TEST_CASE("cloned group: the failure threshold of a member does not stop the earlier ones") {
  auto c = example();
  c.resources[1].failure_threshold = 1;
  world w(c);
  w.commit();
  w.fails("b", "n1", 1);
  CHECK(w.places("a b") == "n1 n2 n3, n2 n3");
  c.groups[0].clone->max = 2;
  world two(c);
  two.commit();
  REQUIRE(two.at("b") == "n1 n2");
  two.fails("b", "n1", 1);
  CHECK(two.places("a b") == "n2 n3, n2 n3");
}

TEST_CASE("cloned group: a colocation of a member applies to all its instances") {
  auto c = example();
  c.locations = {prefers("z", "n2", -score::limit), prefers("x", "n3", 10)};
  c.colocations = {with("b", "z")};
  CHECK(stable_places(c, "a b") == "n1 n2 n3, n1 n3");
  c.colocations = {with("a", "z")};
  CHECK(stable_places(c, "a b") == "n1 n3, n1 n3");
  c.colocations = {with("b", "x")};
  CHECK(stable_places(c, "a b x") == "n1 n2 n3, n3, n3");
  c.colocations = {with("b", "x", -score::limit)};
  CHECK(stable_places(c, "a b x") == "n1 n2 n3, n1 n2, n3");
}

TEST_CASE("cloned group: a colocation with a member follows each instance of that member") {
  auto c = example();
  c.locations = {prefers("b", "n2", -score::limit), prefers("x", "n2", 20), prefers("x", "n3", 10)};
  c.colocations = {with("x", "b"), with("z", "b")};
  CHECK(stable_places(c, "x z") == "n3, n1 n3");
  c.resources.back().clone.emplace().interleave = true;
  CHECK(stable_places(c, "z") == "n1 n3");
  c.colocations[1].weight = score{-score::limit};
  CHECK(stable_places(c, "z") == "n2");
  c.resources[1].target = config::role::stopped;
  CHECK(stable_places(c, "a x z") == "n1 n2 n3, -, n1 n2 n3");
}

TEST_CASE("cloned group: a colocation by attribute accepts every node with the same value") {
  auto c = example();
  c.resources[1].promotable.emplace().score = 5;
  c.resources[1].target = config::role::promoted;
  c.nodes[0].attributes["room"] = c.nodes[1].attributes["room"] = "A";
  c.locations = {prefers("g", "n1", -score::limit), prefers("g", "n3", -score::limit), prefers("x", "n1", 10),
                 prefers("x", "n3", 20)};
  for (const auto* target : {"b", "g"})
    for (const auto role : {config::role::started, config::role::promoted}) {
      c.colocations = {{"x", {}, target, role, score::infinity(), "room"}};
      CHECK(stable_places(c, "b x") == "n2*, n1");
    }
}

TEST_CASE("cloned group: constraints for the promoted role of a member") {
  auto c = example();
  c.resources[1].promotable.emplace().score = 5;
  c.resources[1].target = config::role::promoted;
  SUBCASE("a location, and a dependent") {
    c.locations = {prefers("b", "n3", 100)};
    c.locations[0].promoted = true;
    c.colocations = {with("x", "b")};
    c.colocations[0].with_role = config::role::promoted;
    CHECK(stable_places(c, "b x") == "n1 n2 n3*, n3");
  }
  SUBCASE("a colocation") {
    c.locations = {prefers("x", "n3", 100)};
    c.colocations = {with("b", "x")};
    c.colocations[0].what_role = config::role::promoted;
    CHECK(stable_places(c, "b x") == "n1 n2 n3*, n3");
  }
  SUBCASE("a ticket") {
    c.tickets = {{.name = "site", .what = "b", .promoted = true}};
    CHECK(stable_places(c, "b") == "n1 n2 n3");
  }
}

TEST_CASE("cloned group: one member's promotion score does not outweigh the negative one of another") {
  auto c = example();
  for (const std::size_t member : {0U, 1U}) {
    c.resources[member].promotable.emplace().score = 10;
    c.resources[member].target = config::role::promoted;
  }
  c.groups[0].clone->max = 1;
  c.locations = {prefers("g", "n2", -score::limit), prefers("g", "n3", -score::limit)};
  world w(c);
  w.log.say(command::attributes{{{node_name{"n1"}, command::lifetime::forever, "master-b", "-1"}}});
  CHECK(w.places("a b") == "n1, n1");
}

} // namespace troupe::scheduler::cloned_groups_test
