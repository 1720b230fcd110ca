// Wrong plugs, pending power-ons, and power cuts that the cluster must not make.
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/plug_script.hpp"
#include "messages/command/command_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::plugs_test {

using namespace cluster;
using namespace cluster::test;
using command::plug_event;

TEST_CASE("a distrusted plug proves nothing until a good reading") {
  plug_script c;
  REQUIRE(c.plug_is(plug_event::reads_off, c.node("n1").boot) == refusal::none);
  auto since = c.s.index();
  c.lose("n1");
  REQUIRE(c.attempt("n1") == refusal::none);
  CHECK(c.prove("n1") == refusal::proof_not_accepted);
  CHECK(c.held("db", "n1") != nullptr);
  CHECK(c.plug_is(plug_event::reads_on, log_index{1}) == refusal::stale_if);
  CHECK(c.plug_is(plug_event::reads_on, since) == refusal::none);
  CHECK(c.s.find(c.plug) == nullptr);
  CHECK(c.prove("n1") == refusal::none);
}

TEST_CASE("a plug that switched another machine is trusted again only with another outlet") {
  plug_script c;
  REQUIRE(c.plug_is(plug_event::survived_off, c.node("n1").boot) == refusal::none);
  REQUIRE(c.plug_is(plug_event::reads_off, c.node("n1").boot) == refusal::none);
  CHECK(c.plug_is(plug_event::reads_on, c.s.index()) == refusal::proof_not_accepted);
  REQUIRE(c.change_device([](auto& d) { d.params["password"] = "new"; }) == refusal::none);
  CHECK(c.distrusted());
  REQUIRE(c.change_device([&](auto& d) { d.plugs[c.plug.target] = "4"; }) == refusal::none);
  CHECK_FALSE(c.distrusted());
  REQUIRE(c.change_device([](auto& d) { d.plugs.clear(); }) == refusal::none);
  CHECK(c.distrusted());
}

TEST_CASE("a wrong plug stays distrusted under another spelling or device name") {
  plug_script c;
  REQUIRE(c.plug_is(plug_event::survived_off, c.node("n1").boot) == refusal::none);
  REQUIRE(c.change_device([&](auto& d) { d.plugs[c.plug.target] = "N1"; }) == refusal::none);
  CHECK(c.distrusted());
  REQUIRE(c.change_device([](auto& d) { d.name = device_name{"rack"}; }) == refusal::none);
  CHECK(is_plug_distrusted(c.s, device_name{"rack"}, c.plug.target));
  CHECK_FALSE(is_plug_distrusted(c.s, device_name{"rack"}, node_name{"n2"}));
}

TEST_CASE("a node that goes down with the wrong plug of another node loses the trust in its own") {
  plug_script c;
  auto n3_is_distrusted = [&] { return is_plug_distrusted(c.s, c.plug.device, node_name{"n3"}); };
  auto n1_survives = [&] { REQUIRE(c.plug_is(plug_event::survived_off, c.node("n1").boot) == refusal::none); };
  REQUIRE(c.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot}) == refusal::none);
  REQUIRE(c.attempt("n1") == refusal::none);
  SUBCASE("lost before the report") {
    c.lose("n3");
    n1_survives();
    CHECK(n3_is_distrusted());
  }
  SUBCASE("lost after the report, and back with a new boot") {
    n1_survives();
    c.lose("n3");
    c.join("n3", 2);
    c.join("n3", 2);
    CHECK(n3_is_distrusted());
    const plug_key plug{node_name{"n3"}, c.plug.device};
    CHECK(decode_snapshot(encode_snapshot(c.s))->find(plug)->value == c.s.find(plug)->value);
  }
  SUBCASE("rebooted before it was lost") {
    n1_survives();
    c.join("n3", 2);
    CHECK(n3_is_distrusted());
  }
  SUBCASE("only cut off") {
    n1_survives();
    c.lose("n3");
    c.join("n3");
    CHECK_FALSE(n3_is_distrusted());
  }
  SUBCASE("lost much later") {
    n1_survives();
    c.clock += 10min;
    c.lose("n3");
    CHECK_FALSE(n3_is_distrusted());
  }
  CHECK_FALSE(is_plug_distrusted(c.s, c.plug.device, node_name{"n2"}));
}

TEST_CASE("an interrupted attempt on an online node counts as a failure") {
  plug_script c;
  REQUIRE(c.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot}) == refusal::none);
  REQUIRE(c.attempt("n1") == refusal::none);
  c.join("n2", 2);
  REQUIRE(c.attempt("n1", "n3") == refusal::none);
  CHECK(c.s.find(attempt_key{c.plug.target})->value.failures == 1);
}

TEST_CASE("a report about an earlier boot is refused") {
  plug_script c;
  auto boot = c.node("n1").boot;
  c.join("n1", 2);
  CHECK(c.plug_is(plug_event::survived_off, boot) == refusal::boot_gone);
}

TEST_CASE("a proof records the pending power-on, and a snapshot keeps it") {
  plug_script c;
  c.lose("n1");
  c.attempt("n1");
  REQUIRE(c.plug_is(plug_event::call_failed, c.attempt_id("n1")) == refusal::none);
  CHECK(c.s.find(attempt_key{c.plug.target})->value.last_error == "busy");
  REQUIRE(c.prove("n1") == refusal::none);
  auto since = c.s.index();
  c.plug_is(plug_event::power_on_failed, {});
  c.plug_is(plug_event::reads_off, c.node("n1").boot);
  CHECK(c.s.find(c.plug)->value.power_on == pending_power_on{since, node_name{"n2"}, 1, "busy"});
  CHECK(decode_snapshot(encode_snapshot(c.s))->find(c.plug)->value == c.s.find(c.plug)->value);
  c.plug_is(plug_event::powered_on, {});
  CHECK_FALSE(c.s.find(c.plug)->value.power_on);

  const command::command report{
      {}, command::plug_report{c.plug.device, c.plug.target, plug_event::reads_on, since, 7, "x"}};
  CHECK(*command::decode(command::encode(report)) == report);
}

TEST_CASE("a node with always-fence is not power-cycled without a request") {
  for (bool always_fence : {false, true}) {
    auto configuration = on_one_pdu();
    configuration.resources.front().accepts = {config::proof_kind::power};
    configuration.nodes.front().always_fence = always_fence;
    plug_script c(configuration);
    c.join("n1", 2);
    c.probe("n1", "db");
    c.probe("n1", "redis");
    CHECK(needs_power_cycle(c.s, c.plug.target) == !always_fence);
    CHECK(c.attempt("n1") == (always_fence ? refusal::no_need : refusal::none));
  }
}

TEST_CASE("a failed stop after a debug start fences only if the resource is in regular use") {
  for (auto start : {command::act_end::failed, command::act_end::ok}) {
    script c(on_one_pdu());
    c.assemble();
    REQUIRE(c.operator_says(command::act{.at = script::cell("db", "n1"),
                                         .session = c.session("n1"),
                                         .debug = command::debug_mode::output}) == refusal::none);
    c.done("db", "n1", start, start == command::act_end::ok ? 0 : 1);
    c.stop("db", "n1");
    c.done("db", "n1", command::act_end::failed, 1);
    CHECK(broken_beyond_node(c.s, node_name{"n1"}).empty() == (start == command::act_end::ok));
  }
}

} // namespace troupe::plugs_test
