// Nodes that are configured but have never joined, and the record of the latest operator change.
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::new_nodes_test {

using namespace test;

config::cluster with_nodes(std::initializer_list<const char*> names) {
  auto c = three_nodes();
  for (const auto* name : names) {
    c.nodes.push_back(c.nodes.front());
    c.nodes.back().name = node_name{name};
  }
  return c;
}

config::cluster with_web(config::cluster c) {
  c.resources.push_back(c.resources.front());
  c.resources.back().name = resource_name{"web"};
  return c;
}

struct scene : script {
  scene() { assemble(); }
  refusal configure(config::cluster c) {
    return operator_says(command::config_set{s.version_of(configuration_key{}), std::move(c)});
  }
  void add_web(config::cluster c) {
    REQUIRE(configure(with_web(std::move(c))) == refusal::none);
    for (const auto* name : {"n1", "n2", "n3"}) probe(name, "web");
  }
};

TEST_CASE("a new node must probe a resource that is added with it or later") {
  for (bool later : {false, true})
    for (bool joins : {false, true}) {
      scene c;
      if (later) c.configure(with_nodes({"n4"}));
      c.add_web(with_nodes({"n4"}));
      CHECK(c.start("web", "n1") == refusal::would_run_twice);
      if (joins) {
        c.join("n4");
        c.probe("n4", "web");
      } else {
        c.lose("n4");
        CHECK(c.start("web", "n1") == refusal::would_run_twice);
        c.attempt("n4");
        c.prove("n4");
      }
      CHECK(c.start("web", "n1") == refusal::none);
    }
}

TEST_CASE("a new node never blocks an older resource") {
  for (bool is_lost : {false, true}) {
    scene c;
    c.add_web(with_nodes({"n4"}));
    if (is_lost) c.lose("n4");
    for (bool lifted : {false, true})
      c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .lifted = lifted});
    for (bool managed : {false, true}) {
      auto next = c.s.config().value;
      next.resources.front().managed = managed;
      REQUIRE(c.configure(next) == refusal::none);
    }
    for (const auto* name : {"n1", "n2", "n3"}) c.probe(name, "db");
    CHECK(c.start("db", "n1") == refusal::none);
  }
}

TEST_CASE("lost new nodes engage the mass-loss brake only for other new nodes") {
  scene c;
  c.add_web(with_nodes({"n4", "n5", "n6"}));
  for (const auto* name : {"n4", "n5", "n6", "n3"}) c.lose(name);
  CHECK(std::holds_alternative<under_suspicion>(c.node("n6").here));
  CHECK(std::holds_alternative<lost>(c.node("n3").here));
}

TEST_CASE("the addition of a node can be corrected or rolled back") {
  for (bool is_lost : {false, true}) {
    scene c;
    c.add_web(with_nodes({"n4"}));
    if (is_lost) c.lose("n4");
    auto corrected = c.s.config().value;
    corrected.nodes.back().key.bytes[0] = std::byte{4};
    CHECK(c.configure(corrected) == refusal::none);
    CHECK(c.configure(with_web(three_nodes())) == refusal::still_holds);
    CHECK(c.configure(three_nodes()) == refusal::none);
    CHECK(c.s.find(inventory_key{node_name{"n4"}}) == nullptr);
  }
}

TEST_CASE("only an accepted operator request with a lasting effect is recorded as a change") {
  scene c;
  auto is_recorded = [&] { return c.s.constitution().last_change.at == c.s.index(); };
  c.operator_says(command::directive{command::directive_kind::standby, "n2"});
  CHECK(is_recorded());
  c.operator_says(command::directive{.kind = command::directive_kind::standby, .subject = "n2", .lifted = true});
  CHECK(is_recorded());
  c.configure(with_web(three_nodes()));
  CHECK(is_recorded());
  c.operator_says(command::directive{command::directive_kind::standby, "n9"});
  CHECK_FALSE(is_recorded());
  c.say(command::directive{command::directive_kind::standby, "n1"});
  CHECK_FALSE(is_recorded());
  c.operator_says(
      command::directive{.kind = command::directive_kind::fence, .subject = "n3", .boot = c.node("n3").boot});
  CHECK_FALSE(is_recorded());
}

} // namespace troupe::cluster::new_nodes_test
