// A resource whose state is unknown is treated neither as stopped nor as running.
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/node_loss/late_nodes.hpp"
#include "actors/supervisor/placement/adoption.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::unknown_state_test {

using namespace ready_test;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

config::resource volume(const char* name, const char* disk) {
  auto r = plain(name);
  r.params = {{"device", disk}, {"type", "xfs"}};
  return r;
}

config::cluster grouped(const config::resource& first, const config::resource& second) {
  auto c = of({first, second});
  c.groups.push_back({config::group_name{"g"}, {first.name, second.name}, {}});
  return c;
}

void configure(script& c, config::cluster next) {
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), std::move(next)}) ==
          refusal::none);
}

struct changing : planned {
  using planned::planned;
  void change(config::cluster next) {
    configure(*this, std::move(next));
    note();
  }
  void probes(const char* r, std::string_view found_on = {}) {
    for (const auto* n : {"n1", "n2", "n3"})
      tell(&script::probe, n, r, n == found_on ? finding::started : finding::not_held);
  }
  void runs(const char* r, const char* n) {
    assign(r, {n});
    settle();
  }
};

TEST_CASE("unknown state: a lost node counts as not probed until it is fenced") {
  for (std::string how : {"added", "maintenance", "unmanaged"}) {
    CAPTURE(how);
    auto before = plain(how == "added" ? "other" : "db");
    before.managed = how != "unmanaged";
    script c(of({before}));
    for (const auto* n : {"n1", "n2", "n3"}) c.join(n), c.probe(n, before.name.text.c_str());
    c.lose("n3");
    if (how == "maintenance")
      for (bool lifted : {false, true})
        c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .lifted = lifted});
    else
      configure(c, of({plain("db")}));
    for (const auto* n : {"n1", "n2"}) c.probe(n, "db");
    REQUIRE(c.start("db", "n1") == refusal::would_run_twice);
    REQUIRE(c.attempt("n3") == refusal::none);
    c.prove("n3");
    CHECK(c.start("db", "n1") == refusal::none);
  }
}

TEST_CASE("unknown state: a renamed resource restarts in order") {
  changing c(grouped(volume("old", "sdb"), plain("db")));
  c.runs("old", "n1");
  c.runs("db", "n1");
  c.change(grouped(volume("new", "sdb"), plain("db")));
  CHECK(c.go().empty());
  lines expected{"stop db n1", "stop old n1", "start new n1", "start db n1"};
  SUBCASE("the agent identifies the service by its name") {
    c.probes("new");
  }
  SUBCASE("the agent identifies the service by a parameter") {
    c.probes("new", "n1");
    expected.insert(expected.begin() + 1, "stop new n1");
  }
  c.assign("new", {"n1"});
  for (const auto& step : expected) {
    REQUIRE(c.go() == lines{step});
    c.end(step.substr(step.find(' ') + 1, step.rfind(' ') - step.find(' ') - 1).c_str(), "n1");
  }
  CHECK(c.go().empty());
}

TEST_CASE("unknown state: an IP address in another spelling is the same service") {
  auto before = plain("old");
  auto after = plain("new");
  before.params = {{"ip", "FD00::0:9"}};
  after.params = {{"address", "fd00::9/64"}};
  after.agent.type = "Other";
  changing c(of({before}));
  c.runs("old", "n1");
  c.change(of({after}));
  c.probes("new");
  c.assign("new", {"n2"});
  CHECK(c.go() == lines{"stop old n1"});
  c.end("old", "n1");
  CHECK(c.go() == lines{"start new n2"});
}

TEST_CASE("unknown state: swapped parameters wait for both stops, and other resources do not wait") {
  changing c(of({volume("a", "sdb"), volume("b", "sdc"), volume("kept", "sdd")}));
  c.runs("a", "n1");
  c.runs("b", "n2");
  c.change(of({volume("a", "sdc"), volume("b", "sdb"), volume("kept", "sdd"), volume("more", "sde")}));
  CHECK(c.go() == lines{"stop a n1", "stop b n2"});
  c.end("a", "n1");
  c.probes("more");
  c.assign("more", {"n3"});
  c.assign("kept", {"n3"});
  REQUIRE(c.go() == lines{"start kept n3", "start more n3"});
  CHECK(c.waits("a") == hold::replaces);
  c.end("b", "n2");
  CHECK(c.go() == lines{"start a n1", "start b n2"});
}

TEST_CASE("unknown state: a new resource that takes over a disk is probed again after the old user has stopped") {
  changing c(of({volume("a", "sdb")}));
  c.runs("a", "n1");
  c.change(of({volume("a", "sdc"), volume("b", "sdb")}));
  CHECK(c.go().empty());
  c.probes("b", "n1");
  c.assign("b", {"n1"});
  CHECK(c.settle() == lines{"stop a n1", "start a n1"});
  c.probes("b");
  CHECK(c.settle() == lines{"start b n1"});
}

TEST_CASE("unknown state: a stopped copy that is enabled waits for the removed original") {
  auto spare = volume("spare", "sdb");
  spare.target = config::role::stopped;
  changing c(of({volume("db", "sdb"), spare}));
  c.runs("db", "n3");
  c.change(of({volume("spare", "sdb")}));
  c.assign("spare", {"n1"});
  REQUIRE(c.go() == lines{"stop db n3"});
  c.end("db", "n3");
  CHECK(c.go() == lines{"start spare n1"});
}

TEST_CASE("unknown state: a start that was planned for other parameters is refused") {
  changing c(of({volume("a", "sdb")}));
  c.assign("a", {"n1"});
  auto start = c.ready.take(c.s).at(0).steps.at(0).what;
  c.change(of({volume("a", "sdc")}));
  CHECK(c.say(start) == refusal::stale_if);
}

TEST_CASE("unknown state: nothing stops while the probe of a related resource is outstanding") {
  changing c(of({}));
  c.change(grouped(plain("fs"), plain("db")));
  SUBCASE("the database answers first") {
    c.probes("db", "n2");
    c.assign("db", {"n2"});
    CHECK(c.go().empty());
    c.probes("fs");
    CHECK(c.go() == lines{"stop db n2"});
  }
  SUBCASE("the filesystem answers first, and must stop") {
    c.probes("fs", "n2");
    c.assign("fs", {});
    CHECK(c.go().empty());
    c.probes("db", "n2");
    c.assign("db", {});
    CHECK(c.settle() == lines{"stop db n2", "stop fs n2"});
  }
}

TEST_CASE("unknown state: a group is placed only from a state that has the probes of all members") {
  changing c(of({}));
  c.change(grouped(plain("fs"), plain("db")));
  c.probes("db", "n2");
  for (const auto* n : {"n1", "n3"}) c.probe(n, "fs");
  placing places;
  places.begin(c.s);
  places.started();
  auto early = scheduler::place_cluster(c.s).items;
  CHECK(places.changes(c.s, early).empty());
  c.probe("n2", "fs", finding::started);
  places.note(c.s, {c.s.index(), c.s.now(), changes_of(c.s, c.last.touched), {}});
  places.ended();
  CHECK(places.changes(c.s, early).empty());
  REQUIRE(places.wanted(c.s));
  places.started();
  CHECK(places.changes(c.s, scheduler::place_cluster(c.s).items).size() == 2);
}

TEST_CASE("unknown state: a dependent does not start on the strength of a late node") {
  auto both = of({plain("db"), plain("app")});
  both.orders = {ordered("db", "app")};
  changing c(both);
  c.runs("db", "n3");
  c.ready.set_late_nodes({n3});
  c.assign("app", {"n1"});
  CHECK(c.go().empty());
  c.ready.set_late_nodes({});
  CHECK(c.go() == lines{"start app n1"});
}

TEST_CASE("unknown state: nothing starts on a late node") {
  changing c(of({plain("db")}));
  c.ready.set_late_nodes({n3});
  c.assign("db", {"n3"});
  CHECK(c.go().empty());
  c.ready.set_late_nodes({});
  CHECK(c.go() == lines{"start db n3"});
}

TEST_CASE("unknown state: a resource keeps running while its next node is late") {
  changing c(of({plain("db")}));
  c.runs("db", "n1");
  c.ready.set_late_nodes({n3});
  c.assign("db", {"n3"});
  CHECK(c.go().empty());
  c.ready.set_late_nodes({});
  CHECK(c.go() == lines{"stop db n1"});
}

TEST_CASE("unknown state: a node is late until it rejoins or has been heard for `tolerate`") {
  script c;
  c.assemble();
  instant now{1h};
  auto tolerate = c.s.config().value.tolerate;
  for (bool cold : {false, true}) {
    late_nodes late(cold);
    late.begin(c.s);
    CHECK(!late.update(c.s, now));
    late.heard(c.s, {{n2, now, {}}, {n3, {}, {}}}, now);
    CHECK(late.update(c.s, now) == (cold ? std::set{n1, n2, n3} : std::set{n3}));
    CHECK(late.update(c.s, now + tolerate) == std::set{n3});
    late.heard(c.s, {{n3, now + 1min, {}}}, now + 1min);
    CHECK(late.next_deadline() == now + 1min + tolerate);
    c.join("n3");
    CHECK(late.update(c.s, now + 1min)->empty());
  }
}

TEST_CASE("unknown state: after the loss of the leader a node is trusted as soon as it answers") {
  script c;
  c.assemble();
  instant now{1h};
  late_nodes late;
  late.begin(c.s);
  late.heard(c.s, {{n3, now - 1min, {}}}, now);
  CHECK(late.update(c.s, now) == std::set{n3});
  late.heard(c.s, {{n3, now, {}}}, now);
  CHECK(late.update(c.s, now)->empty());
}

TEST_CASE("unknown state: a clone instance does not wait for a dependent that uses another instance") {
  auto db = plain("db");
  db.clone.emplace();
  auto both = of({db, plain("app")});
  both.orders = {ordered("db", "app")};
  changing c(both);
  c.runs("db", "n1");
  c.assign("app", {"n1"});
  CHECK(c.go() == lines{"start app n1"});
  c.assign("db", {"n1", "n3"});
  CHECK(c.go() == lines{"start db n3"});
}

TEST_CASE("unknown state: a resource that waits for a new node neither stops nor blocks an older one") {
  changing c(of({plain("db")}));
  c.runs("db", "n1");
  bool is_predecessor = true;
  SUBCASE("the older resource depends on it") {}
  SUBCASE("it depends on the older resource") {
    is_predecessor = false;
  }
  auto next = of({plain("db"), plain("web")});
  next.orders.push_back(is_predecessor ? ordered("web", "db") : ordered("db", "web"));
  next.nodes.push_back(next.nodes.front());
  next.nodes.back().name = node_name{"n4"};
  c.change(next);
  c.probes("web");
  CHECK(too_early_to_place(c.s, resource_name{"web"}));
  CHECK(c.settle().empty());
  if (is_predecessor) return;
  c.assign("db", {"n2"});
  CHECK(c.settle() == std::vector<std::string>{"stop db n1", "start db n2"});
}

config::cluster with_new_node(config::cluster c) {
  c.nodes.push_back(c.nodes.front());
  c.nodes.back().name = node_name{"n4"};
  return c;
}

TEST_CASE("unknown state: a resource that a new node may run is not placed when that node is lost") {
  changing c(of({plain("db")}));
  c.runs("db", "n1");
  auto cache = plain("cache");
  cache.clone.emplace();
  c.change(with_new_node(of({cache, plain("db"), plain("web")})));
  c.probes("cache");
  c.probes("web");
  REQUIRE(c.lose("n4") == refusal::none);
  CHECK(too_early_to_place(c.s, resource_name{"web"}));
  CHECK_FALSE(too_early_to_place(c.s, resource_name{"cache"}));
}

TEST_CASE("unknown state: a new node is not awaited for a resource that nothing needs to run") {
  changing c(of({plain("db")}));
  auto web = plain("web");
  web.target = config::role::stopped;
  auto next = with_new_node(of({plain("db"), web}));
  c.change(next);
  CHECK_FALSE(is_awaited(c.s, node_name{"n4"}));
  SUBCASE("an operator starts it") {
    const command::directive start{
        .kind = command::directive_kind::target_role, .subject = "web", .role = config::role::started};
    REQUIRE(c.operator_says(start) == refusal::none);
  }
  SUBCASE("another resource depends on it") {
    next.orders.push_back(ordered("web", "db"));
    c.change(next);
  }
  CHECK(is_awaited(c.s, node_name{"n4"}));
}

} // namespace troupe::supervisor::unknown_state_test
