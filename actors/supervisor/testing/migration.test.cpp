// What moves while it runs, as ready() has it.
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::ready_test {

static config::resource guest() {
  auto r = plain("vm");
  r.migrate = 5min;
  return r;
}

TEST_CASE("a migration: it leaves, and when it has left the other node looks whether it has come") {
  planned c(of({guest()}));
  c.assign("vm", {"n1"});
  c.settle();
  c.assign("vm", {"n2"});
  CHECK(c.go() == lines{"stop vm n1"});
  CHECK(cluster::arrival_of(c.s, resource_name{"vm"})->node == node_name{"n2"});
  CHECK(c.go().empty());
  SUBCASE("") {
    c.end("vm", "n1");
    CHECK(c.go() == lines{"start vm n2"});
    c.end("vm", "n2");
    CHECK(c.go().empty());
  }
  SUBCASE("a node that has joined anew is to look first") {
    c.join("n3");
    c.note();
    c.end("vm", "n1");
    CHECK(c.go().empty());
    c.probe("n3", "vm");
    c.note();
    CHECK(c.go() == lines{"start vm n2"});
  }
  SUBCASE("migrate_to fails: the guest runs on while the target is cleared, and migrates again") {
    c.end("vm", "n1", command::act_end::not_run, 1);
    CHECK(c.go() == lines{"stop vm n2"});
    c.probe("n1", "vm", command::finding::started);
    c.note();
    CHECK(c.go().empty());
    c.assign("vm", {"n3"});
    CHECK(c.go().empty());
    c.end("vm", "n2");
    CHECK(c.go() == lines{"stop vm n1"});
    CHECK(cluster::arrival_of(c.s, resource_name{"vm"}).value().node == node_name{"n3"});
  }
  SUBCASE("it fails: it is stopped on both, and started anew") {
    c.end("vm", "n1", command::act_end::failed, 1);
    auto all = c.settle();
    std::sort(all.begin(), all.end() - 1);
    CHECK(all == lines{"stop vm n1", "stop vm n2", "start vm n2"});
  }
  SUBCASE("its daemon starts anew, and finds it still there: the target is cleared before it is tried again") {
    c.join("n1");
    c.note();
    c.probe("n1", "vm", command::finding::started);
    c.note();
    CHECK(c.go() == lines{"stop vm n2"});
    c.end("vm", "n2");
    CHECK(c.go() == lines{"stop vm n1"});
    CHECK(cluster::arrival_of(c.s, resource_name{"vm"}).has_value());
  }
  SUBCASE("the node that it leaves is lost: the other one waits for the proof") {
    c.tell(&script::lose, "n1");
    CHECK(c.go().empty());
    c.tell(&script::attempt, "n1", "n2");
    c.tell(&script::prove, "n1", "n2");
    CHECK(c.settle() == lines{"stop vm n2", "start vm n2"}); // `migrate_from` would wait for it until its time is over
  }
}

TEST_CASE("a migration: not while a third node may have it, too") {
  planned c(of({guest()}));
  c.assign("vm", {"n1"});
  c.settle();
  c.join("n3");
  c.note();
  c.assign("vm", {"n2"});
  CHECK(c.go().empty());
  CHECK_FALSE(cluster::arrival_of(c.s, resource_name{"vm"}));
  c.probe("n3", "vm");
  c.note();
  CHECK(c.go().size() == 1);
  CHECK(cluster::arrival_of(c.s, resource_name{"vm"}));
}

TEST_CASE("a migration: only to where all that it needs is up") {
  auto c4 = of({guest(), plain("disk")});
  c4.orders = {ordered("disk", "vm")};
  c4.colocations = {{"vm", {}, "disk", {}, score::infinity()}};
  planned c(c4);
  c.assign("disk", {"n1"});
  c.assign("vm", {"n1"});
  c.settle();
  c.assign("disk", {"n2"});
  c.assign("vm", {"n2"});
  auto steps = c.settle();
  CHECK(steps == lines{"stop vm n1", "stop disk n1", "start disk n2", "start vm n2"});
}

TEST_CASE("a migration: it waits as well for what is only about to start there") {
  auto two = of({guest(), plain("disk")});
  two.orders = {ordered("disk", "vm")};
  two.orders[0].kind = config::order_kind::optional;
  planned c(two);
  c.assign("vm", {"n1"});
  c.settle();
  for (auto* r : {"disk", "vm"}) c.assign(r, {"n2"});
  CHECK(c.go() == lines{"start disk n2"});
}

TEST_CASE("a migration: it waits for what is just starting there, and is not stopped for it") {
  auto two = of({guest(), plain("disk")});
  two.orders = {ordered("disk", "vm")};
  two.orders[0].kind = config::order_kind::optional;
  planned c(two);
  c.assign("vm", {"n1"});
  c.settle();
  c.assign("disk", {"n2"});
  CHECK(c.go() == lines{"start disk n2"});
  c.assign("vm", {"n2"});
  CHECK(c.go().empty());
  c.end("disk", "n2");
  CHECK(c.go() == lines{"stop vm n1"});
  CHECK(cluster::arrival_of(c.s, resource_name{"vm"})->node == node_name{"n2"});
}

TEST_CASE("a migration: it waits for what moves there, too, and has to let another one stop first") {
  auto three = of({guest(), plain("disk"), plain("share")});
  three.orders = {ordered("disk", "vm"), ordered("disk", "share")};
  three.orders[0].symmetrical = false;
  planned c(three);
  for (auto* r : {"disk", "vm", "share"}) c.assign(r, {"n1"});
  c.settle();
  for (auto* r : {"disk", "vm", "share"}) c.assign(r, {"n2"});
  CHECK(c.go() == lines{"stop share n1"});
  c.end("share", "n1");
  CHECK(c.go() == lines{"stop disk n1"});
  c.end("disk", "n1");
  CHECK(c.go() == lines{"start disk n2"});
  c.end("disk", "n2");
  c.go();
  CHECK(cluster::arrival_of(c.s, resource_name{"vm"}).has_value());
}

TEST_CASE("a migration: it waits for what has to start anew there") {
  auto three = of({guest(), plain("disk"), plain("share")});
  three.orders = {ordered("share", "vm"), ordered("disk", "share")};
  three.orders[0].symmetrical = false;
  planned c(three);
  for (auto* r : {"disk", "vm"}) c.assign(r, {"n1"});
  c.assign("share", {"n2"});
  c.settle();
  for (auto* r : {"disk", "vm"}) c.assign(r, {"n2"});
  for (auto [act, r, n] :
       {std::tuple{"stop", "share", "n2"}, {"stop", "disk", "n1"}, {"start", "disk", "n2"}, {"start", "share", "n2"}}) {
    CHECK(c.go() == lines{fmt::format("{} {} {}", act, r, n)});
    CHECK(c.go().empty());
    c.end(r, n);
  }
  c.go();
  CHECK(cluster::arrival_of(c.s, resource_name{"vm"}).has_value());
}

TEST_CASE("a migration: who waits for it sees when that has become vain, whatever it was that changed") {
  auto three = of({guest(), plain("disk"), plain("share")});
  three.orders = {ordered("disk", "vm"), ordered("disk", "share")};
  three.orders[0].symmetrical = false;
  planned c(three);
  for (auto* r : {"disk", "vm", "share"}) c.assign(r, {"n1"});
  c.settle();
  for (auto* r : {"disk", "vm", "share"}) c.assign(r, {"n2"});
  CHECK(c.go() == lines{"stop share n1"});
  CHECK(c.go().empty());
  c.end("share", "n1", command::act_end::failed, 1);
  CHECK(c.go() == lines{"stop vm n1"});
}

TEST_CASE(
    "a migration: of two that must be apart and change places one is stopped, and the other moves while it runs") {
  auto second = guest();
  second.name = resource_name{"vm2"};
  auto two = of({guest(), second});
  two.colocations = {{"vm", {}, "vm2", {}, score::minus_infinity()}};
  planned c(two);
  c.assign("vm", {"n1"});
  c.assign("vm2", {"n2"});
  c.settle();
  c.assign("vm", {"n2"});
  c.assign("vm2", {"n1"});
  CHECK(c.go() == lines{"stop vm n1"});
  c.end("vm", "n1");
  CHECK(c.go() == lines{"stop vm2 n2"});
  CHECK(cluster::arrival_of(c.s, resource_name{"vm2"})->node == node_name{"n1"});
}

} // namespace troupe::supervisor::ready_test
