// Capacity, health, numbered clones, colocations by attribute, and what is not looked for: from their keys to the acts.
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written {

static std::string uses(const char* name, int cpu, const std::string& more = {}) {
  return dummy(name, "uses = { cpu = " + std::to_string(cpu) + " }\n" + more);
}

TEST_CASE("capacity: no node gets more than it has, and what does not fit says so") {
  world c(three("capacity = { cpu = 4 }\n") + uses("a", 3) + uses("b", 3) + uses("c", 3) + uses("d", 2) + uses("e", 1));
  c.go();
  CHECK(c.at({"a", "b", "c", "d", "e"}) == "n1, n2, n3, -, n1");
  CHECK(has(c.why("d"), "n2: not allowed (not enough capacity: cpu 2 with 1 left"));
  CHECK(has(said_of(three() + uses("a", 1)), "resource.a.uses: no node has enough capacity"));
}

TEST_CASE("capacity: what has priority takes the room of another, and starts when that has stopped") {
  world c(three("capacity = { cpu = 4 }\n") + uses("a", 3) + uses("b", 3) + uses("z", 3, "priority = 5\n") +
          prefers("z", "n3") + prefers("a", "n1") + prefers("b", "n2") + prefers("z", "n2", "50"));
  c.go();
  REQUIRE(c.at({"a", "b", "z"}) == "n1, n2, n3");
  CHECK(c.go({.failing = {node_name{"n3"}}}) == lines{"fence n3 + stop b on n2", "start z on n2"});
  c.direct(directive_kind::target_role, "z");
  CHECK(c.go() == lines{"stop z on n2", "start b on n2"}); // no order says so
}

TEST_CASE("capacity: a resource in maintenance keeps its share against a higher priority") {
  world c(three("capacity = { cpu = 4 }\n") + uses("a", 3) + uses("b", 3) + uses("z", 3, "priority = 5\n") +
          prefers("z", "n3") + prefers("a", "n1") + prefers("b", "n2") + prefers("z", "n1", "50"));
  c.go();
  REQUIRE(c.at({"a", "b", "z"}) == "n1, n2, n3");
  c.direct(directive_kind::maintenance, "a");
  CHECK(c.go({.failing = {node_name{"n3"}}}) == lines{"fence n3 + stop b on n2", "start z on n2"});
  CHECK(c.at({"a", "b", "z"}) == "n1, -, n2");
}

TEST_CASE("capacity: a resource in maintenance counts once") {
  world c(node("n1", "capacity = { cpu = 6 }\n") + node("n2") + node("n3") + uses("a", 3, "priority = 5\n") +
          uses("b", 3));
  c.go();
  c.direct(directive_kind::maintenance, "a");
  CHECK(c.go().empty());
  CHECK(c.at({"a", "b"}) == "n1, n1");
}

TEST_CASE("capacity: of equal nodes the emptiest one, or the first one") {
  auto text = node("n1", "capacity = { cpu = 4 }\n") + node("n2", "capacity = { cpu = 9 }\n") +
              node("n3", "capacity = { cpu = 4 }\n") + uses("a", 2) + uses("b", 2);
  for (auto [policy, where] : {std::pair{"spread", "n1, n2"}, {"balanced", "n2, n2"}, {"packed", "n1, n1"}}) {
    world c(text, std::string("placement = \"") + policy + "\"\n");
    c.go();
    CHECK(c.at({"a", "b"}) == where);
  }
}

TEST_CASE("health: a red node is left by all but what heeds no health, and a yellow one counts") {
  world c(three() + dummy("a") + dummy("watch", "clone = {}\nany-health = true\n") + prefers("a", "n1") +
              prefers("a", "n2", "50"),
          "health = { yellow = -70 }\n");
  c.go();
  c.note("n1", "#health-disk", "red");
  CHECK(c.go() == lines{"stop a on n1", "start a on n2"});
  CHECK(has(c.why("a"), "n1: not allowed"));
  CHECK(has(c.why("a"), "health of n1"));
  c.note("n1", "#health-disk", "yellow");
  CHECK(c.go().empty());
  c.note("n1", "#health-cpu", "40");
  CHECK(c.go() == lines{"stop a on n2", "start a on n1"});
}

TEST_CASE("health: it counts only where the configuration says so") {
  world c(three() + dummy("a"));
  c.note("n1", "#health-disk", "red");
  CHECK(c.go() == lines{"start a on n1"});
}

TEST_CASE("numbered clones: each number runs once, several may share a node, and each fails by itself") {
  world c(three() + dummy("ip", "clone = { max = 4, node-max = 2, numbered = true }\n") + dummy("web") +
          "[[order]]\nfirst = \"ip\"\nthen = \"web\"\n" + prefers("web", "n1"));
  const lines all{"ip:0", "ip:1", "ip:2", "ip:3"};
  CHECK(c.go() ==
        lines{"start ip:0 on n1 + start ip:1 on n2 + start ip:2 on n3 + start ip:3 on n1", "start web on n1"});
  CHECK(c.start("ip:1", "n3") == refusal::would_run_twice);
  c.fails("ip:0", "n1");
  CHECK(c.go() == lines{"stop ip:0 on n1", "start ip:0 on n1"});
  c.go({.failing = {node_name{"n3"}}});
  CHECK(c.at(all) == "n1, n2, n2, n1");
  c.direct(directive_kind::standby, "n2");
  c.go();
  CHECK(c.at(all) == "n1, -, -, n1");
  c.direct(directive_kind::target_role, "ip");
  CHECK(c.go() == lines{"stop web on n1", "stop ip:0 on n1 + stop ip:3 on n1"});
}

TEST_CASE("numbered clones: with another number of them each has another share, and starts anew") {
  auto of = [](int max) {
    return three() + dummy("ip", "clone = { max = " + std::to_string(max) + ", numbered = true }\n");
  };
  world c(of(2));
  c.go();
  CHECK(c.go({.configuration = read_text(whole(of(1), {}))}) ==
        lines{"stop ip:0 on n1 + stop ip:1 on n2", "start ip:0 on n1"});
  CHECK(has(said_of(three() + dummy("ip", "clone = { numbered = true }\n")), "for example max = 2"));
  CHECK(has(said_of(of(2) + "promotable = {}\n"), "resource.ip.promotable: a numbered clone cannot be promotable"));
}

TEST_CASE("colocation by an attribute: any node with the same value will do, and it follows the value") {
  world c(node("n1", "attributes = { site = \"a\" }\n") + node("n2", "attributes = { site = \"b\" }\n") +
          node("n3", "attributes = { site = \"b\" }\n") + dummy("db") + dummy("web") +
          prefers("db", "n2", "\"infinity\"") + prefers("web", "n1") + prefers("web", "n3", "50") +
          "[[colocation]]\nresource = \"web\"\nwith = \"db\"\nby = \"site\"\n");
  c.go();
  CHECK(c.at({"db", "web"}) == "n2, n3");
  c.note("n1", "site", "b");
  CHECK(c.go() == lines{"stop web on n3", "start web on n1"});
}

TEST_CASE("colocation without influence: what it is with does not move for it") {
  for (auto [of_resource, of_colocation, where] :
       {std::tuple{"", "", "n2, n2"}, {"critical = false\n", "", "n1, -"}, {"", "influence = false\n", "n1, -"}}) {
    world c(three() + dummy("db") + dummy("report", std::string("failure-threshold = 1\n") + of_resource) +
            "[[colocation]]\nresource = \"report\"\nwith = \"db\"\n" + of_colocation);
    c.go();
    c.fails("report", "n1");
    c.go();
    CHECK(c.at({"db", "report"}) == where);
  }
}

TEST_CASE("look = false: nothing waits for that node, the kernel starts nothing there, and it looks when that ends") {
  auto text = three() + dummy("db");
  auto never = prefers("db", "n3", "\"-infinity\"");
  world c(text + never + "look = false\n");
  CHECK_FALSE(cluster::holds_anything(c.s, node_name{"n3"}));
  CHECK(cluster::holds_anything(c.s, node_name{"n2"}));
  c.probe("n1", "db");
  c.probe("n2", "db");
  CHECK(c.start("db", "n3") == refusal::would_run_twice);
  auto version = c.s.version_of(cluster::configuration_key{});
  REQUIRE(c.operator_says(command::config_set{version, read_text(whole(text + never, {}))}) == refusal::none);
  CHECK(cluster::not_inventoried(c.s, resource_name{"db"}, node_name{"n3"}));

  CHECK(has(said_of(text + prefers("db", "n3") + "look = false\n"),
            "probes can be disabled only where the resource is banned"));
  CHECK(has(said_of(text + "[[location]]\nresource = \"db\"\nwhere = \"x\"\nscore = \"-infinity\"\nlook = false\n"),
            "a condition that may change"));
}

} // namespace troupe::as_written
