#include "actors/diagnosis/survival.hpp"

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "actors/diagnosis/forecast.hpp"
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/survival/site_loss.hpp"
#include "messages/promotion.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::survival_test {

using namespace diagnosis;
using namespace scheduler::native_fixture;
using kind = console::obstacle_kind;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const device_name power{"power"};

config::cluster fenced(std::size_t nodes, std::vector<config::resource> resources = {plain("db")}) {
  auto c = cluster_of(nodes, std::move(resources));
  std::ranges::sort(c.nodes, {}, &config::node::name);
  auto& d = c.devices.emplace_back();
  d.name = power;
  for (const auto& n : c.nodes) d.targets.push_back(n.name);
  return c;
}

// Everything runs; a single resource is on n1.
struct settled : world {
  explicit settled(config::cluster c)
    : world(std::move(c)) {
    log.s = make_plan(log.s, {.with_reasons = false}, n1).after;
  }
  void all_vote() {
    std::vector<voter> voters;
    for (const auto& n : log.s.config().value.nodes) voters.push_back({n.name, journal_id{voters.size() + 1}});
    REQUIRE(log.say(command::voters_elected{voters}) == refusal::none);
  }
  void note(const char* node, std::string name, std::string value,
            command::lifetime lasts = command::lifetime::reboot) {
    REQUIRE(log.say(command::attributes{{{node_name{node}, lasts, std::move(name), std::move(value)}}}, node) ==
            refusal::none);
  }
  void device_fails_from(const char* node) {
    note(node, std::string(cluster::fence_trouble_attribute) + power.text, "login failed");
  }
  [[nodiscard]] console::survival forecast() const { return survival_of(log.s, faults, n1, log.clock); }
  [[nodiscard]] std::uint32_t tolerated() const { return forecast().tolerated_losses; }
  [[nodiscard]] console::failover_obstacle obstacle() const {
    auto result = forecast();
    REQUIRE(result.tolerated_losses == 0);
    return result.obstacle.value();
  }
  known_faults faults;
};

TEST_CASE("a healthy cluster tolerates as many losses as quorum allows") {
  CHECK(settled(fenced(1)).obstacle().kind == kind::single_voter);
  CHECK(settled(fenced(2)).tolerated() == 1);
  CHECK(settled(fenced(3)).tolerated() == 1);
  for (std::size_t nodes : {4U, 5U}) {
    settled w(fenced(nodes));
    w.all_vote();
    CHECK(w.tolerated() == 2);
  }
}

TEST_CASE("no promise while a resource is down, unless it was stopped on request") {
  settled w(fenced(3));
  w.log.stop("db", "n1");
  w.log.done("db", "n1");
  CHECK(w.obstacle().kind == kind::resources_down);
  w.direct(directive_kind::target_role, "db");
  CHECK(w.tolerated() == 1);
}

TEST_CASE("of the resources that are down, one that has failed is named first") {
  settled w(fenced(1, {plain("app"), plain("db")}));
  w.log.stop("app", "n1");
  w.log.done("app", "n1");
  w.log.stop("db", "n1");
  w.log.done("db", "n1");
  w.log.start("db", "n1");
  w.log.done("db", "n1", command::act_end::failed);
  CHECK(present_outage(w.log.s).value().resources == std::vector{resource_name{"db"}, resource_name{"app"}});
}

TEST_CASE("no promise when the only other node cannot take the resource") {
  settled w(fenced(2));
  SUBCASE("standby") {
    w.direct(directive_kind::standby, "n2");
    CHECK(w.obstacle() == console::failover_obstacle{
                              .kind = kind::standby, .node = n2, .lost = {n1}, .resources = {resource_name{"db"}}});
  }
  SUBCASE("maintenance") {
    for (const auto* subject : {"n2", "db", ""}) {
      auto copy = w;
      copy.direct(directive_kind::maintenance, subject);
      CHECK(copy.obstacle().kind == kind::maintenance);
      CHECK(copy.obstacle().directive_subject == subject);
    }
  }
  SUBCASE("a failed start") {
    w.fails("db", "n2", 1, 1);
    CHECK(w.obstacle().kind == kind::start_failed);
  }
}

TEST_CASE("maintenance of an idle third node is no obstacle, but that of the cluster is") {
  settled w(fenced(3));
  w.direct(directive_kind::maintenance, "n2");
  CHECK(w.tolerated() == 1);
  w.direct(directive_kind::maintenance, "");
  CHECK(w.obstacle().kind == kind::maintenance);
}

TEST_CASE("no promise when the configuration prevents a failover") {
  auto c = fenced(3);
  auto expected = kind::no_node;
  SUBCASE("bans") {
    c.locations = {prefers("db", "n2", -score::limit), prefers("db", "n3", -score::limit)};
  }
  SUBCASE("capacity") {
    c.resources[0].uses = c.nodes[0].capacity = {{"cpu", 1}};
  }
  SUBCASE("no device") {
    c.devices[0].targets = {n2, n3};
    expected = kind::no_fence_device;
  }
  SUBCASE("accepts") {
    c.resources[0].accepts = {config::proof_kind::operator_word};
    expected = kind::proof_not_accepted;
  }
  CHECK(settled(c).obstacle().kind == expected);
}

TEST_CASE("a promoted instance needs a successor") {
  auto c = fenced(3);
  c.resources[0].promotable.emplace();
  c.resources[0].target = config::role::promoted;
  settled w(c);
  CHECK(w.obstacle().kind == kind::resources_down);
  w.note("n1", promotion_attribute(resource_name{"db"}), "10");
  w.log.s = make_plan(w.log.s, {}, n1).after;
  CHECK(w.obstacle().kind == kind::not_promotable);
  w.note("n2", promotion_attribute(resource_name{"db"}), "5");
  CHECK(w.tolerated() == 1);
}

TEST_CASE("an old primary that cannot start is no obstacle while a replica can take over") {
  auto c = fenced(3);
  c.resources[0].promotable.emplace();
  c.resources[0].target = config::role::promoted;
  settled w(c);
  const auto attribute = promotion_attribute(resource_name{"db"});
  for (const auto& [node, value] : {std::pair{"n1", "1001"}, {"n2", "1000"}, {"n3", "990"}})
    w.note(node, attribute, value);
  w.log.stop("db", "n1");
  w.log.done("db", "n1");
  w.fails("db", "n1", 1, 1);
  w.commit();
  REQUIRE(w.at("db") == "n1 n2* n3");
  REQUIRE(w.log.act(config::action::promote, "db", "n2") == refusal::none);
  w.log.done("db", "n2");
  SUBCASE("between two tries") {}
  SUBCASE("during a try") {
    REQUIRE(w.log.act(config::action::start, "db", "n1") == refusal::none);
  }
  CHECK(w.tolerated() == 1);
  w.note("n3", attribute, "-1");
  CHECK(w.obstacle() == console::failover_obstacle{
                            .kind = kind::start_failed, .node = n1, .lost = {n2}, .resources = {resource_name{"db"}}});
}

TEST_CASE("a failing fence device is an obstacle when no other node or level can replace it") {
  settled w(fenced(3));
  w.device_fails_from("n2");
  CHECK(w.tolerated() == 1);
  w.device_fails_from("n3");
  CHECK(w.obstacle().kind == kind::fence_device_failing);
  CHECK(w.obstacle().device == power);

  for (std::size_t nodes : {2U, 3U}) {
    auto c = fenced(nodes);
    settled single(c);
    c.devices.push_back(c.devices[0]);
    c.devices[1].name = device_name{"second"};
    c.devices[1].level = 2;
    settled redundant(c);
    single.faults.failing_devices = redundant.faults.failing_devices = {power};
    CHECK(single.obstacle().kind == kind::fence_device_failing);
    CHECK(redundant.tolerated() == 1);
  }
}

TEST_CASE("an armed watchdog replaces a fence device, except with two voters") {
  for (std::size_t nodes : {2U, 3U}) {
    auto c = fenced(nodes);
    c.resources[0].accepts.insert(config::proof_kind::watchdog);
    settled w(c);
    w.faults.failing_devices = {power};
    CHECK(w.tolerated() == 0);
    REQUIRE(w.log.say(command::lease{n1, w.log.session("n1"), w.log.s.index(), 12s}) == refusal::none);
    CHECK(w.tolerated() == nodes - 2);
    CHECK(fences_itself_without_quorum(w.log.s, n1) == (nodes == 3));
    if (nodes == 3) CHECK(make_plan(w.log.s, {.failing = {n1}, .faults = w.faults}, n1).watchdog_wait == 12s);
  }
}

TEST_CASE("no promise when quorum has no spare vote") {
  settled w(fenced(3));
  auto expected = kind::stalled_voter;
  SUBCASE("stalled") {
    w.faults.stalled = {n3};
  }
  SUBCASE("learner") {
    w.faults.learners = {n3};
  }
  SUBCASE("offline") {
    w.log.lose("n3");
    expected = kind::no_quorum;
  }
  SUBCASE("cut link") {
    w.faults.cut_links = {{n2, n3}};
    expected = kind::cut_link;
  }
  CHECK(w.obstacle().kind == expected);
  CHECK(w.obstacle().node == n3);
}

TEST_CASE("the mass-loss brake limits the promise") {
  auto c = fenced(7, {plain("a"), plain("b"), plain("c")});
  settled w(c);
  w.all_vote();
  CHECK(w.tolerated() == 2);
  CHECK(w.forecast().obstacle->kind == kind::mass_loss);
  w.log.lose("n6");
  w.log.lose("n7");
  CHECK(w.obstacle().kind == kind::mass_loss);
  w.log.clock += 1h;
  CHECK(w.tolerated() == 1);

  c.mass_loss = config::mass_loss_policy::fence;
  settled unbraked(c);
  unbraked.all_vote();
  CHECK(unbraked.tolerated() == 3);
}

TEST_CASE("the mass-loss brake may hit any of the nodes that are lost together") {
  settled w(fenced(7));
  w.all_vote();
  CHECK(w.tolerated() == 2);
}

TEST_CASE("SBD needs a working sbd on the target, and its last disk resets the nodes") {
  auto c = fenced(3);
  auto& disk = c.devices[0];
  disk.agent = "sbd";
  disk.params["devices"] = "/dev/a";
  settled w(c);
  CHECK(w.obstacle().kind == kind::fence_device_failing);
  w.note("n1", "sbd/power", std::to_string(w.log.node("n1").boot.value), command::lifetime::forever);
  CHECK(w.tolerated() == 1);
  CHECK(next_disk_failure_resets(w.log.s, disk));
  disk.params["devices"] = "/dev/a,/dev/b,/dev/c";
  CHECK_FALSE(next_disk_failure_resets(w.log.s, disk));
  w.note("n2", std::string(cluster::failed_disk_attribute) + "power", "/dev/c");
  CHECK(next_disk_failure_resets(w.log.s, disk));
}

TEST_CASE("each single loss is checked with 32 nodes and 1,000 resources" * doctest::test_suite("slow")) {
  std::vector<config::resource> resources;
  for (int i = 0; i < 1000; ++i) resources.push_back(plain("r" + std::to_string(i)));
  auto result = settled(fenced(32, resources)).forecast();
  CHECK(result.tolerated_losses == 1);
  CHECK(result.obstacle->kind == kind::not_checked);
}

TEST_CASE("survival: nothing is promised while two nodes share a plug") {
  auto c = fenced(3);
  c.devices.front().plugs = {{n2, "1"}, {n3, "1"}};
  const settled w(c);
  CHECK(w.tolerated() == 0);
  CHECK(w.obstacle() == console::failover_obstacle{kind::shared_plug, n3, power});
}

} // namespace troupe::supervisor::survival_test
