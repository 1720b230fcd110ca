// Each rule of placing in a running cluster, alone.
#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_rules_test {

using namespace native_fixture;
using config::role;

TEST_CASE("a resource goes to the best node, in want of one to that with fewest resources, then by name") {
  auto c = cluster_of(3, {plain("a"), plain("b"), plain("c"), plain("d")});
  c.locations = {prefers("d", "n3", 10)};
  world w(c);
  CHECK(w.places("a b c d") == "n1, n2, n3, n3");
  CHECK(w.why("a").rule == decided_by::fewest);
  CHECK(w.why("d").rule == decided_by::score);
}

TEST_CASE("the assignment is the present place, not where it may be active") {
  world w(cluster_of(3, {plain("db")}));
  w.log.run("db", "n3"); // found or started there, but nobody has placed it yet
  CHECK(w.at("db") == "n3");
  w.log.say(command::assigned{{{resource_name{"db"}, {{node_name{"n2"}}}}}});
  CHECK(w.at("db") == "n2");
  CHECK(w.why("db").rule == decided_by::score); // its stickiness
  CHECK_FALSE(w.commit());
}

TEST_CASE("stickiness is 1 unless it is said otherwise: a stronger preference moves it, a weaker one does not") {
  auto c = cluster_of(2, {plain("db")});
  c.resources[0].stickiness = score{100};
  c.locations = {prefers("db", "n2", 50)};
  world w(c);
  w.log.say(command::assigned{{{resource_name{"db"}, {{node_name{"n1"}}}}}});
  CHECK(w.at("db") == "n1");
  c.resources[0].stickiness.reset();
  world v(c);
  v.log.say(command::assigned{{{resource_name{"db"}, {{node_name{"n1"}}}}}});
  CHECK(v.at("db") == "n2");
}

TEST_CASE("priority decides who is placed first, and so who gets the only place") {
  auto c = cluster_of(1, {plain("a"), plain("b")});
  c.colocations = {with("a", "b", -score::limit)};
  c.resources[0].priority = 5;
  c.resources[1].priority = 10;
  world w(c);
  CHECK(w.places("b a") == "n1, -");
  CHECK(w.why("a").rule == decided_by::no_node);
  CHECK(lines_of(w.why("a"))[1] == "  n1: not allowed (must not run with b, which is on n1)");
}

TEST_CASE("what is unmanaged stays where it may be active, else it is nowhere") {
  auto c = cluster_of(2, {plain("a"), plain("b")});
  c.locations = {prefers("a", "n1", 100), prefers("b", "n1", 100)};
  SUBCASE("by the configuration") {
    c.resources[0].managed = c.resources[1].managed = false;
    world w(c);
    cluster::transaction t(w.log.s, w.log.s.index().next(), w.log.clock, {});
    auto defined = cluster::standing_of(w.log.s, resource_name{"a"})->defined_at;
    t.put(cluster::holder_key{resource_name{"a"}, 0, node_name{"n2"}, w.log.node("n2").boot},
          {cluster::running{}, role::started, {}, defined});
    t.commit();
    CHECK(w.places("a b") == "n2, -");
    CHECK(w.why("b").rule == decided_by::unmanaged);
  }
  SUBCASE("by an operator, for one or for all") {
    world w(c);
    w.log.run("a", "n2");
    w.direct(directive_kind::maintenance, "a");
    CHECK(w.places("a b") == "n2, n1");
    w.direct(directive_kind::maintenance, "");
    CHECK(w.at("b") == "-");
  }
}

TEST_CASE("told to stop it is nowhere: by the configuration or an operator, whose word counts more") {
  auto c = cluster_of(2, {plain("a"), plain("b"), plain("c")});
  c.groups = {group("g", {"b", "c"})};
  c.resources[0].target = role::stopped;
  world w(c);
  CHECK(w.at("a") == "-");
  CHECK(w.why("a").rule == decided_by::told_to_stop);
  w.direct(directive_kind::target_role, "a", role::started);
  CHECK(w.at("a") == "n1");
  w.direct(directive_kind::target_role, "g", role::stopped);
  CHECK(w.places("b c") == "-, -");
}

TEST_CASE("a move holds while its directive lives; then it stays where it is") {
  auto c = cluster_of(3, {plain("a"), plain("b"), plain("c")});
  c.groups = {group("g", {"b", "c"})};
  c.locations = {prefers("a", "n1", 1000)};
  c.stickiness = score{2000};
  world w(c);
  w.commit();
  CHECK(w.at("a") == "n1");
  w.direct(directive_kind::move, "a", role::stopped, "n3");
  w.direct(directive_kind::move, "g", role::stopped, "n3");
  CHECK(w.places("a b c") == "n3, n3, n3");
  CHECK(lines_of(w.why("a"))[0] == "a: on n3: highest score");
  w.commit();
  w.lift(directive_kind::move, "a");
  CHECK(w.at("a") == "n3");
}

TEST_CASE("clones: one a node, at most max; where they are they stay; a cloned group as a whole") {
  auto c = cluster_of(4, {cloned("all"), cloned("two", 2), plain("x"), plain("y")});
  c.groups = {group("g", {"x", "y"})};
  c.groups[0].clone = config::clone_options{.max = 2};
  c.locations = {prefers("two", "n4", 5)};
  world w(c);
  CHECK(w.at("all") == "n1 n2 n3 n4");
  CHECK(w.at("two") == "n3 n4"); // the others were placed on n1 and n2
  CHECK(w.at("x") == w.at("y"));
  CHECK(w.why("all").rule == decided_by::instances);
  w.log.say(command::assigned{{{resource_name{"two"}, {{node_name{"n2"}}, {node_name{"n3"}}}}}});
  CHECK(w.at("two") == "n3 n4"); // the preference is stronger than staying
  w.log.lose("n4");
  CHECK(w.places("two all") == "n2 n3, n1 n2 n3");
}

TEST_CASE("orders do not influence places") {
  auto c = cluster_of(2, {plain("a"), plain("b")});
  c.orders = {{.first = "b", .then = "a"}};
  c.resources[1].target = role::stopped;
  world w(c);
  CHECK(w.at("a") == "n1"); // that it cannot start is not place()'s business
}

TEST_CASE("what changed, and nothing else, is to be committed") {
  world w(cluster_of(2, {plain("a"), plain("b")}));
  w.direct(directive_kind::target_role, "b");
  auto news = changed(w.placed().items, w.log.s);
  REQUIRE(news.size() == 1); // b never had a place and gets none
  CHECK(news[0].resource.text == "a");
  w.commit();
  CHECK(changed(w.placed().items, w.log.s).empty());
  w.direct(directive_kind::target_role, "a");
  news = changed(w.placed().items, w.log.s);
  REQUIRE(news.size() == 1);
  CHECK(news[0].places.empty());
}

TEST_CASE("the text of a decision") {
  auto c = cluster_of(3, {plain("db")});
  c.locations = {prefers("db", "n2", 50), prefers("db", "n3", -score::limit)};
  world w(c);
  w.log.say(command::assigned{{{resource_name{"db"}, {{node_name{"n1"}}}}}});
  std::string text;
  for (auto& line : lines_of(w.why("db"))) text += line + "\n";
  CHECK(text == "db: on n2: highest score\n"
                "  n1: score 1 (stickiness: 1)\n"
                "* n2: score 50 (location of db on n2: 50)\n"
                "  n3: not allowed (location of db on n3)\n");
  CHECK_FALSE(explain(w.placed(), resource_name{"nobody"}));
}

} // namespace troupe::scheduler::native_rules_test
