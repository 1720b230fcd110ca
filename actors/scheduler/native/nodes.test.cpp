// What the state of a node does to places.
#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_nodes_test {

using namespace native_fixture;

TEST_CASE("a lost node is left at once, for whatever it holds; proof is not place()'s business") {
  world w(cluster_of(3, {plain("db")}));
  w.commit();
  w.log.run("db", "n1");
  w.log.lose("n1");
  CHECK(w.at("db") == "n2");
  CHECK(w.why("db").nodes[0].use == node_use::lost);
  CHECK(w.why("db").nodes[0].out == ruled_out::by_use);
}

TEST_CASE("a witness gets nothing, also where a clone is everywhere, or something is wanted there") {
  auto c = cluster_of(3, {plain("db"), cloned("everywhere")});
  c.nodes[2].witness = true;
  c.locations = {prefers("db", "n3", 100)};
  world w(c);
  CHECK(w.places("db everywhere") == "n1, n1 n2");
  CHECK(w.why("db").nodes[2].use == node_use::witness);
  CHECK(w.why("db").nodes[2].out == ruled_out::by_use);
}

TEST_CASE("what is said of a node fits into an answer") {
  for (auto u = node_use::candidate; u <= node_use::witness; u = static_cast<node_use>(static_cast<int>(u) + 1))
    CHECK_MESSAGE(name_of(u).size() <= config::max_name, std::string(name_of(u)));
}

TEST_CASE("a node that was lost too often gets only what has no other place, and keeps what it has") {
  world w(cluster_of(3, {plain("db"), plain("only"), cloned("everywhere")}));
  for (int boot = 2; boot <= 4; ++boot) {
    w.log.lose("n1");
    w.log.join("n1", static_cast<unsigned>(boot));
    for (auto r : {"db", "only", "everywhere"}) w.log.probe("n1", r);
  }
  CHECK(w.why("db").nodes[0].use == node_use::resting);
  CHECK(w.places("db only everywhere") == "n2, n3, n1 n2 n3");
  w.log.lose("n2");
  w.log.lose("n3");
  CHECK(w.places("db only") == "n1, n1"); // never the last one
  w.commit();
  w.log.join("n2", 2);
  w.log.join("n3", 2);
  CHECK(w.places("db only") == "n1, n1"); // nothing moves for it
  w.direct(directive_kind::move, "db", config::role::stopped, "n1");
  CHECK(w.at("db") == "n1");
}

TEST_CASE("what is added to a service on a node that rests comes there, too, and moves nothing") {
  auto c = cluster_of(3, {plain("db")});
  c.locations = {prefers("db", "n1", 100)};
  world w(c);
  CHECK(w.places("db") == "n1");
  w.commit();
  for (int boot = 2; boot <= 4; ++boot) {
    w.log.lose("n1");
    w.log.join("n1", static_cast<unsigned>(boot));
    w.log.probe("n1", "db");
  }
  c.resources.push_back(plain("page"));
  c.colocations = {with("page", "db")};
  auto version = w.log.s.version_of(cluster::configuration_key{});
  REQUIRE(w.log.operator_says(command::config_set{version, c, {}}) == refusal::none);
  for (auto n : {"n1", "n2", "n3"}) w.log.probe(n, "page");
  CHECK(w.places("db page") == "n1, n1");
}

TEST_CASE("a node that was never seen is no candidate") {
  auto c = cluster_of(2, {plain("db")});
  c.locations = {prefers("db", "n1", 100)};
  cluster::test::script log(c);
  log.join("n2");
  auto placed = place_cluster(log.s);
  CHECK(world::text(placed.items[0].places) == "n2");
  CHECK(placed.uses[0] == node_use::never_seen);
}

TEST_CASE("a detached or suspected node keeps what it has and gets nothing new") {
  auto c = cluster_of(3, {plain("a"), plain("new"), plain("x"), plain("y"), cloned("everywhere")});
  c.groups = {group("pair", {"x", "y"})};
  c.locations = {prefers("new", "n1", 100), prefers("pair", "n1", 100), prefers("a", "n1", 1)};
  world w(c);
  auto place = [](const char* r, const char* n) { return command::assignment{resource_name{r}, {{node_name{n}}}}; };
  w.log.say(command::assigned{{place("a", "n1"), place("x", "n1")}});
  SUBCASE("detached") {
    w.log.say(command::detach{node_name{"n1"}, w.log.session("n1"), w.log.clock + 5min});
  }
  SUBCASE("suspected") { // an assignment alone does not tie a resource to such a node
    w.log.run("a", "n1");
    w.log.run("x", "n1");
    w.log.say(command::suspected{node_name{"n1"}, w.log.session("n1"), false, "silent"});
  }
  CHECK(w.places("a new") == "n1, n2");
  CHECK(w.at("x") == "n1"); // the group is there: its other member belongs to what it has
  CHECK(w.at("y") == "n1");
  CHECK(w.at("everywhere") == "n2 n3"); // no instance was there
}

TEST_CASE("a node that was fenced gets nothing new while the fencing may still land, and keeps what it has") {
  auto c = cluster_of(2, {plain("a"), plain("only"), plain("kept")});
  c.locations = {prefers("a", "n1", 100), prefers("kept", "n1", 1), {"only", node_name{"n2"}, score{-score::limit}}};
  world w(c);
  w.commit();
  w.log.run("kept", "n1");
  w.log.say(command::assigned{{{resource_name{"a"}, {}}, {resource_name{"only"}, {}}}});
  w.log.lose("n1");
  w.log.attempt("n1", "n2");
  w.log.join("n1"); // in the same boot
  for (auto r : {"a", "kept", "only"})
    w.log.probe("n1", r, r == std::string("kept") ? command::finding::started : command::finding::not_held);
  w.log.say(command::fence_failed{node_name{"n1"}, w.log.attempt_id("n1"), "no answer"}, "n2");
  CHECK(w.places("a only kept") == "n2, -, n1");
  auto here = w.why("only").nodes[0];
  CHECK(here.use == node_use::gated);
  CHECK(here.out == ruled_out::by_score);
  CHECK(lines_of(w.why("only"))[1] ==
        "  n1: not allowed, takes no new resources while a fence action may take effect (not running there yet)");
  w.log.clock += 11s; // late-margin
  w.log.say(command::tick{});
  CHECK(w.places("a only") == "n1, n1");
  CHECK(w.why("only").nodes[0].use == node_use::candidate);
}

TEST_CASE("behind a closed gate, a resource is where it runs and not where it was assigned") {
  world w(cluster_of(2, {plain("db")}));
  w.commit();
  w.log.run("db", "n1");
  const auto fencing_fails = [&] {
    REQUIRE(w.log.say(command::fence_failed{node_name{"n1"}, w.log.attempt_id("n1"), "no answer"}, "n2") ==
            refusal::none);
  };
  SUBCASE("the failover is given up when the node returns unfenced") {
    w.log.lose("n1");
    w.log.attempt("n1", "n2");
    w.commit();
    REQUIRE(w.at("db") == "n2");
    w.log.join("n1"); // in the same boot
    w.log.probe("n1", "db", command::finding::started);
    fencing_fails();
    w.commit();
    w.log.clock += 11s; // late-margin
    w.log.say(command::tick{});
    CHECK(w.at("db") == "n1");
  }
  SUBCASE("a node that reboots before it is missed keeps nothing waiting") {
    w.log.operator_says(
        command::fence_attempt{node_name{"n1"}, w.log.node("n1").boot, node_name{"n2"}, w.log.session("n2"), 1});
    fencing_fails();
    w.log.join("n1", 2);
    w.log.probe("n1", "db");
    CHECK(w.at("db") == "n2");
  }
}

TEST_CASE("standby empties a node; lifted, what has moved stays away") {
  world w(cluster_of(2, {plain("db")}));
  w.commit();
  CHECK(w.at("db") == "n1");
  w.direct(directive_kind::standby, "n1");
  CHECK(w.at("db") == "n2");
  w.commit();
  w.lift(directive_kind::standby, "n1");
  CHECK(w.at("db") == "n2");
}

TEST_CASE("a node in maintenance keeps what it has, even when it is lost, and gets nothing new") {
  auto c = cluster_of(2, {plain("a"), plain("b")});
  c.locations = {prefers("b", "n1", 100)};
  world w(c);
  w.log.say(command::assigned{{{resource_name{"a"}, {{node_name{"n1"}}}}}});
  w.direct(directive_kind::maintenance, "n1");
  CHECK(w.at("a") == "n1");
  CHECK(w.why("a").rule == decided_by::unmanaged);
  CHECK(w.at("b") == "n2");
  w.log.lose("n1");
  CHECK(w.at("a") == "n1");
}

} // namespace troupe::scheduler::native_nodes_test
