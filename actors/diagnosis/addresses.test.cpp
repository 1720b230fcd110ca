// The failover of addresses by the expiry of a lease, in ready() and in plans.
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/diagnosis/survival.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "actors/supervisor/node_loss/failing_nodes.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::address_test {

using namespace ready_test;
using cluster::test::address_cluster;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name vip{"vip"};

// Every resource runs on n1.
struct served : planned {
  explicit served(const config::cluster& c = address_cluster())
    : planned(c) {
    for (const auto& r : c.resources) assign(r.name.text.c_str(), {"n1"});
    settle();
  }
  void expire() {
    for (const auto* voter : {"n2", "n3"}) {
      cluster::test::lapse(*this, "n1", voter);
      note();
    }
  }
};

TEST_CASE("an address does not return to a node with an expired lease until that node confirms") {
  served c;
  c.expire();
  CHECK(c.go().empty());
  CHECK(c.waits("vip") == hold::lease_expired);
  cluster::test::confirm_lease(c, "n1");
  c.note();
  CHECK(c.go() == lines{"start vip n1"});
}

TEST_CASE("a released address starts elsewhere in the same turn, whatever the state of its last node") {
  served c;
  SUBCASE("the holder is still joined") {}
  SUBCASE("it owes a probe after a restart") {
    c.join("n1");
  }
  SUBCASE("it is suspected") {
    c.say(command::suspected{n1, c.session("n1"), false, "silent"});
  }
  SUBCASE("it is lost") {
    c.lose("n1");
  }
  c.note();
  c.assign("vip", {"n2"});
  c.ready.take(c.s);
  c.expire();
  const auto due = c.ready.take(c.s);
  REQUIRE(due.size() == 1);
  REQUIRE(due[0].steps.size() == 1);
  CHECK(c.say(due[0].steps[0].what) == refusal::none);
  CHECK(c.held("vip", "n2") != nullptr);
}

TEST_CASE("the start of a released address names the expiry as a cause") {
  served c;
  c.expire();
  const auto expiry = c.s.index();
  c.go();
  c.assign("vip", {"n2"});
  CHECK(std::ranges::count(c.ready.take(c.s).at(0).steps.at(0).causes, expiry) == 1);
}

TEST_CASE("an address does not wait for the stop of a dependent on the node whose lease has expired") {
  auto configured = address_cluster({plain("db")});
  configured.orders = {ordered("vip", "db")};
  served c(configured);
  c.expire();
  c.assign("vip", {"n2"});
  CHECK(c.go() == lines{"stop db n1", "start vip n2"});
}

TEST_CASE("a healthy address stays until its next node has confirmed an expiry") {
  served c;
  c.expire();
  c.assign("vip", {"n2"});
  c.settle();
  c.assign("vip", {"n1"});
  CHECK(c.go().empty());
  cluster::test::confirm_lease(c, "n1");
  c.note();
  CHECK(c.go() == lines{"stop vip n2"});
}

TEST_CASE("an expiry during the start of an address is no failure of that start") {
  planned c(address_cluster());
  c.start("vip", "n1");
  cluster::test::lapse(c, "n1", "n2");
  cluster::test::lapse(c, "n1", "n3");
  CHECK(c.held("vip", "n1") == nullptr);
  CHECK(c.s.all<cluster::failure_key>().empty());
}

TEST_CASE("a silent node at the site of an expired lease gets no actions") {
  auto configured = address_cluster();
  configured.nodes[0].site = configured.nodes[1].site = "a";
  configured.nodes[2].site = "b";
  served c(configured);
  CHECK(failing_nodes(c.s, n3, {}, c.clock).empty());
  c.expire();
  CHECK(failing_nodes(c.s, n3, {}, c.clock) == std::set{n2});
  CHECK(failing_nodes(c.s, n3, {n1}, c.clock).empty());
}

TEST_CASE("a plan releases the address of a lost node, and its database waits for fencing") {
  const served c(address_cluster({plain("db")}));
  const auto made = make_plan(c.s, {.failing = {n1}}, n2);
  CHECK(made.steps.at(0).kind == step_kind::release);
  CHECK(made.steps.at(0).resource == vip);
  CHECK(cluster::may_be_active_on(made.after, vip, n1).active == 0);
  CHECK(cluster::is_held(made.after, vip));
  const auto obstacle = diagnosis::survival_of(c.s, {}, n2, c.clock).obstacle.value();
  CHECK(obstacle.kind == console::obstacle_kind::no_fence_device);
  CHECK(obstacle.resources == std::vector{resource_name{"db"}});
}

TEST_CASE("addresses survive the loss of a node with three voters, unless they are pinned") {
  served c;
  CHECK(diagnosis::survival_of(c.s, {}, n2, c.clock).tolerated_losses == 1);
  SUBCASE("maintenance") {
    c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "vip"});
  }
  SUBCASE("two voters") {
    c.say(command::voters_elected{{{n1, journal_id{1}}, {n2, journal_id{2}}}});
  }
  CHECK(diagnosis::survival_of(c.s, {}, n2, c.clock).tolerated_losses == 0);
}

TEST_CASE("without quorum an address stops even under no-quorum = freeze") {
  auto configured = address_cluster();
  configured.no_quorum = config::no_quorum_policy::freeze;
  const served c(configured);
  const auto made = make_plan(c.s, {.failing = {n2, n3}}, n1);
  CHECK(made.without_quorum->unserved == std::set{vip});
  CHECK(made.others.back() == "n1 would stop serving vip: too few voters renew its lease");
}

} // namespace troupe::supervisor::address_test
