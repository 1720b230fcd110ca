// What failures of a resource do to its place.
#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_failures_test {

using namespace native_fixture;
using config::role;

TEST_CASE("a node on which a stop failed is emptied, but not for what can be started nowhere either") {
  for (bool elsewhere_too : {false, true}) {
    world w(cluster_of(3, {plain("broken"), plain("db")}));
    w.log.say(command::assigned{{{resource_name{"db"}, {{node_name{"n2"}}}}}});
    w.log.run("db", "n2");
    if (elsewhere_too) w.fails("broken", "n1", 2, 1);
    w.log.act(config::action::start, "broken", "n2");
    w.log.done("broken", "n2", command::act_end::failed, 5);
    w.log.stop("broken", "n2");
    w.log.done("broken", "n2", command::act_end::failed, 5);
    CHECK(w.at("db") == (elsewhere_too ? "n2" : "n3"));
  }
}

TEST_CASE("a node that is to be fenced for what its system had started there stays so when all is taken from it") {
  world w(cluster_of(1, {plain("db"), plain("web")}));
  w.log.join("n1", 2);
  w.log.probe("n1", "web");
  w.log.probe("n1", "db", command::finding::started);
  CHECK(w.commit());
  w.log.stop("db", "n1");
  w.log.done("db", "n1", command::act_end::failed, 1);
  CHECK(w.commit());
  CHECK(w.places("db web") == "-, -");
  CHECK_FALSE(w.commit());
}

TEST_CASE("a move goes where starts have failed before it, until the next one fails there") {
  world w(cluster_of(2, {plain("db")}));
  w.fails("db", "n1", 5, 5);
  w.commit();
  CHECK(w.at("db") == "n2");
  w.direct(directive_kind::move, "db", role::stopped, "n1");
  CHECK(w.at("db") == "n1");
  w.fails("db", "n1", 6, 6);
  CHECK(w.at("db") == "n2");
  CHECK(w.why("db").rule == decided_by::failed_starts);
  w.direct(directive_kind::move, "db", role::stopped, "n1"); // said again
  CHECK(w.at("db") == "n1");
}

TEST_CASE("a node that has died with it, and may have it again, does not draw it away from where it runs") {
  auto c = cluster_of(2, {plain("db")});
  c.locations = {prefers("db", "n1", 50)};
  world w(c);
  w.commit();
  w.log.run("db", "n1");
  w.log.stop("db", "n1");
  w.log.done("db", "n1", command::act_end::failed, 1);
  w.log.attempt("n1");
  w.log.prove("n1");
  w.commit();
  w.log.run("db", "n2");
  CHECK(w.at("db") == "n2");
  w.log.join("n1", 2);
  SUBCASE("it has it again") {
    w.log.probe("n1", "db", command::finding::failed);
    w.log.clock += std::chrono::minutes{1}; // nothing of its fencing may land there any more
    w.log.say(command::tick{});
    CHECK(w.at("db") == "n2");
  }
  SUBCASE("it is clean") {
    w.log.probe("n1", "db");
    w.log.clock += std::chrono::minutes{1};
    w.log.say(command::tick{});
    CHECK(w.at("db") == "n1"); // where it is preferred
  }
}

TEST_CASE("the failure threshold forbids a node, for the whole group or clone") {
  auto c = cluster_of(2, {plain("a"), plain("b"), plain("c"), cloned("d")});
  c.groups = {group("g", {"b", "c"})};
  for (auto& r : c.resources) r.failure_threshold = 3;
  world w(c);
  w.commit();
  CHECK(w.at("b") == "n2");
  w.fails("c", "n2", 2);
  CHECK(w.at("b") == "n2");
  w.fails("c", "n2", 3);
  CHECK(w.places("b c") == "n1, n1");
  w.fails("d", "n1", 3);
  CHECK(w.at("d") == "n2");
}

TEST_CASE("failures without a threshold move nothing, a failed start does: to where fewer failed") {
  auto c = cluster_of(2, {plain("db")});
  c.locations = {prefers("db", "n1", 5000)};
  world w(c);
  w.commit();
  w.fails("db", "n1", 7);
  CHECK(w.at("db") == "n1");
  w.fails("db", "n1", 8, 1);
  CHECK(w.at("db") == "n2"); // whatever is preferred
  CHECK(w.why("db").rule == decided_by::failed_starts);
  w.commit();
  w.fails("db", "n2", 1, 1);
  CHECK(w.at("db") == "n1"); // no worse than the other, and preferred
  w.commit();
  w.fails("db", "n1", 9, 2);
  CHECK(w.at("db") == "n2");
  w.commit();
  w.fails("db", "n2", 2, 2);
  w.commit();
  w.fails("db", "n1", 10, 3); // two or three: the same patience
  CHECK(w.at("db") == "n1");
  w.fails("db", "n1", 11, 4);
  CHECK(w.at("db") == "n2");
}

TEST_CASE("an agent that says it cannot run there is believed for that node until its failures are forgotten") {
  auto c = cluster_of(3, {plain("db"), cloned("cache"), plain("a"), plain("b")});
  c.groups = {group("g", {"a", "b"})};
  c.locations = {prefers("db", "n1", 50), prefers("g", "n1", 50)};
  world w(c);
  w.commit();
  REQUIRE(w.at("db") == "n1");
  w.fails("db", "n1", 1, 0, 1);
  CHECK(w.at("db") == "n1"); // an error like any other
  w.fails("db", "n1", 1, 0, 5);
  CHECK(w.at("db") == "n2");
  CHECK(lines_of(w.why("db"))[1].find("agent error: not installed") != std::string::npos);
  w.fails("db", "n2", 1, 0, 6); // "nowhere", says the agent of one node
  CHECK(w.at("db") == "n3");
  w.fails("db", "n3", 1, 0, 2);
  CHECK(w.at("db") == "n1"); // no other is left: somebody may have mended it
  w.fails("cache", "n3", 1, 0, 4);
  CHECK(w.at("cache") == "n1 n2");
  w.fails("b", "n1", 1, 1, 5);
  CHECK(w.at("a") == w.at("b"));
  CHECK(w.at("b") != "n1");
  w.log.operator_says(command::cleanup{resource_name{"db"}, {}});
  CHECK(w.at("db") == "n1");
}

TEST_CASE("where a start ended so, another node comes first; when all have, it is tried again") {
  auto c = cluster_of(3, {plain("db"), cloned("cache")});
  c.locations = {prefers("db", "n1", 50)};
  world w(c);
  w.commit();
  w.fails("db", "n1", 1, 1, 5);
  w.fails("db", "n2", 9, 9); // whatever else failed
  w.fails("db", "n3", 9, 9);
  CHECK(w.at("db") == "n2");
  CHECK(lines_of(w.why("db"))[1] ==
        "  n1: score 51, failed there, agent error: not installed (location of db on n1: 50; stickiness: 1)");
  w.fails("db", "n2", 1, 1, 5);
  CHECK(w.at("db") == "n3");
  CHECK(w.why("db").rule == decided_by::drawback);
  w.fails("db", "n3", 1, 1, 6);
  CHECK(w.at("db") == "n1");
  w.fails("cache", "n3", 1, 1, 5);
  CHECK(w.at("cache") == "n1 n2 n3"); // there is no other node for this instance
}

TEST_CASE("a failed start does not lead to where it is forbidden, and with no other node it is tried again") {
  auto c = cluster_of(2, {plain("db")});
  c.locations = {prefers("db", "n2", -1)};
  world w(c);
  w.commit();
  w.fails("db", "n1", 5, 5);
  CHECK(w.at("db") == "n1");
  CHECK(w.why("db").rule == decided_by::only_node);
}

TEST_CASE("what must be together leaves together where one of it fails to start") {
  auto c = cluster_of(2, {plain("a"), plain("b"), plain("c"), plain("d")});
  c.groups = {group("g", {"a", "b"})};
  c.colocations = {with("c", "g"), with("d", "c", 100)};
  world w(c);
  w.commit();
  CHECK(w.at("a") == "n1");
  w.fails("c", "n1", 1, 1);
  CHECK(w.places("a b c") == "n2, n2, n2");
  CHECK(w.at("d") == "n2"); // it only wants to be with c
}

TEST_CASE("a node where a stop failed is to be fenced: it is left, if a device can come for it") {
  auto c = cluster_of(2, {plain("a"), plain("b")});
  SUBCASE("devices") {}
  SUBCASE("none") {
    c.fencing = config::fencing_policy::none;
  }
  c.locations = {prefers("b", "n1", 10)};
  world w(c);
  w.commit();
  w.log.run("a", "n1");
  w.log.stop("a", "n1");
  w.log.done("a", "n1", command::act_end::failed, 1);
  bool fenced = c.fencing == config::fencing_policy::devices;
  CHECK(w.at("b") == (fenced ? "n2" : "n1"));
}

} // namespace troupe::scheduler::native_failures_test
