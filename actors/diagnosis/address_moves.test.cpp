#include "actors/cluster/testing/tracking.hpp"
#include "actors/diagnosis/survival.hpp"
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::address_moves_test {

using namespace ready_test;
using cluster::test::tracked_address;
using enum address::verdict;

config::cluster one_address() {
  return of({tracked_address("vip", "10.0.0.200/24", {cluster::test::http_track()})});
}

// The director's loop. The cluster has no fence device.
struct directed : planned {
  placing places;
  explicit directed(config::cluster c)
    : planned(std::move(c)) {
    places.begin(s);
  }
  void follow(refusal answer) {
    REQUIRE(answer == refusal::none);
    note();
    places.note(s, {s.index(), s.now(), cluster::changes_of(s, last.touched), {}});
  }
  void all_hold(const char* resource) {
    for (const auto* name : {"n1", "n2", "n3"}) follow(report_tracking(*this, name, resource, {holds}));
  }
  void expire_n1() {
    for (const auto* voter : {"n2", "n3"}) follow(report_lapse(*this, voter, "n1"));
  }
  lines place_and_act() {
    REQUIRE(places.wanted(s));
    (void)places.started();
    auto items = places.changes(s, scheduler::place_cluster(s).items);
    places.ended();
    if (!items.empty()) follow(say(command::assigned{std::move(items)}));
    return settle();
  }
};

TEST_CASE("a new address and its group are placed when all online nodes have reported") {
  auto c = one_address();
  c.resources.insert(c.resources.begin(), plain("db"));
  c.groups = {scheduler::native_fixture::group("both", {"db", "vip"})};
  directed d(c);
  d.follow(report_tracking(d, "n1", "vip", {holds, failed}));
  d.follow(report_tracking(d, "n3", "vip", {holds, unknown}));
  d.follow(report_tracking(d, "n2", "vip", {holds}));
  CHECK(d.place_and_act().empty());
  d.follow(report_tracking(d, "n2", "vip", {holds, holds}));
  CHECK(d.place_and_act() == lines{"start db n2", "start vip n2"});
}

TEST_CASE("an address moves when its lease expires, and may return when the node has confirmed that") {
  auto c = of({tracked_address("vip", "10.0.0.200/24")});
  c.locations = {{"vip", node_name{"n1"}, score{100}}};
  directed d(c);
  d.all_hold("vip");
  CHECK(d.place_and_act() == lines{"start vip n1"});
  d.expire_n1();
  CHECK(d.place_and_act() == lines{"start vip n2"});
  const address::lease_confirmed gone{d.s.version_of(cluster::address_lease_key{node_name{"n1"}})};
  d.follow(d.say(command::address_report{node_name{"n1"}, d.session("n1"), gone}));
  CHECK(d.place_and_act() == lines{"stop vip n2", "start vip n1"});
}

TEST_CASE("addresses that follow a clone leave a lost node, although the instance there stays blocked") {
  auto proxy = plain("haproxy");
  proxy.clone.emplace();
  auto c = of({proxy, tracked_address("vip", "10.0.0.200/24")});
  lines expected{"start vip n2"};
  const char* follower = "vip";
  bool lost_first = false;
  SUBCASE("one address") {}
  SUBCASE("the node is lost before the lease expires") {
    lost_first = true;
  }
  SUBCASE("a group of two") {
    c.resources.push_back(tracked_address("vip2", "10.0.1.200/24"));
    c.groups = {scheduler::native_fixture::group("vips", {"vip", "vip2"})};
    expected.emplace_back("start vip2 n2");
    follower = "vips";
  }
  c.colocations = {
      {.what = follower, .what_role = {}, .with = "haproxy", .with_role = {}, .weight = score::infinity()}};
  c.orders = {ordered("haproxy", follower)};
  c.locations = {{follower, node_name{"n1"}, score{100}}, {follower, node_name{"n2"}, score{50}}};
  directed d(c);
  for (const auto& r : c.resources)
    if (config::is_address(r)) d.all_hold(r.name.text.c_str());
  d.place_and_act();
  REQUIRE(d.held("vip", "n1") != nullptr);

  if (lost_first) {
    d.follow(d.lose("n1"));
    CHECK(d.place_and_act().empty());
    d.expire_n1();
  } else {
    d.expire_n1();
    d.follow(d.lose("n1"));
  }
  CHECK(d.place_and_act() == expected);
  CHECK(d.held("haproxy", "n1") != nullptr);
}

TEST_CASE("the forecast promises no failover of an address to an unfit node") {
  auto c = one_address();
  auto& device = c.devices.emplace_back();
  device.name = device_name{"power"};
  for (const auto& n : c.nodes) device.targets.push_back(n.name);
  directed d(c);
  for (const auto* name : {"n1", "n2", "n3"}) d.follow(report_tracking(d, name, "vip", {holds, holds}));
  CHECK(d.place_and_act() == lines{"start vip n1"});
  const auto forecast = [&] { return diagnosis::survival_of(d.s, {}, node_name{"n1"}, d.s.now()); };
  d.follow(report_tracking(d, "n2", "vip", {holds, failed}));
  CHECK(forecast().tolerated_losses == 1);
  d.follow(report_tracking(d, "n3", "vip", {failed, holds}));
  CHECK(forecast().tolerated_losses == 0);
  CHECK(forecast().obstacle.value().kind == console::obstacle_kind::unfit_node);
  d.follow(report_tracking(d, "n1", "vip", {holds, failed}));
  CHECK(forecast().obstacle.value().kind == console::obstacle_kind::resources_down);
}

} // namespace troupe::supervisor::address_moves_test
