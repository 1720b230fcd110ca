#include "actors/console/inquiry/fence_order.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::fence_order_test {

using namespace troupe::console;
using cluster::test::script;
using namespace std::chrono_literals;

config::cluster with_device(std::uint32_t level) {
  auto c = cluster::test::three_nodes();
  config::fence_device d;
  d.name = device_name{"pdu"};
  d.targets = {node_name{"n1"}};
  d.level = level + 1;
  c.devices = {d};
  d.name = device_name{"ipmi"};
  d.level = level;
  c.devices.push_back(d);
  return c;
}

std::string refused(const script& c, const fence& asked) {
  auto order = order_fence(c.s, asked);
  return order ? "" : order.error().text;
}

TEST_CASE("an order names the boot that it is meant for, and stands in `status` with what it waits for") {
  script c(with_device(2));
  c.assemble();
  auto order = order_fence(c.s, {node_name{"n1"}, {}, {}});
  REQUIRE(order);
  CHECK(order->causes == std::vector{c.node("n1").boot});
  command::command said{{.at = c.clock, .causes = order->causes, .by = {node_name{"n3"}, "alice (1000)"}}, order->what};
  REQUIRE(apply(c.s, c.s.index().next(), said).answer.refused == refusal::none);
  auto waits = [&] {
    cluster_status out;
    add_ordered_fencings(out, c.s);
    return out.waits.empty() ? "" : out.waits[0].what;
  };
  CHECK(waits() == "fencing of n1 was requested by alice: n2 is about to fence it. To cancel, run `troupe "
                   "fence n1 --take-back`");
  REQUIRE(c.attempt("n1") == refusal::none);
  REQUIRE(c.say(command::fence_failed{node_name{"n1"}, c.attempt_id("n1"), "no route"}, "n2") == refusal::none);
  CHECK(waits().find("; the last attempt failed: no route. ") != std::string::npos);
  REQUIRE(c.attempt("n1") == refusal::none);
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(waits().empty());
}

TEST_CASE("an order needs another node that is online") {
  script c(with_device(2));
  c.assemble();
  c.lose("n2");
  CHECK(refused(c, {node_name{"n1"}, {}, {}}).empty());
  c.lose("n3");
  CHECK(refused(c, {node_name{"n1"}, {}, {}}) == "no other node is online to fence n1");
}

TEST_CASE("what an attempt is refused for, with the way out") {
  script c(with_device(1));
  c.assemble();
  CHECK(refused(c, {node_name{"n9"}, {}, {}}) == "there is no node n9 in this cluster. Run `troupe status` to list "
                                                 "the nodes.");
  CHECK(refused(c, {node_name{"n2"}, {}, {}}) == "no fence device has n2 as a target. Power off n2 by hand, verify "
                                                 "that it is off, then run: troupe fence n2 --confirmed-off --reason "
                                                 "TEXT");
  c.run("db", "n1");
  c.lose("n1");
  REQUIRE(c.attempt("n1") == refusal::none);
  CHECK(refused(c, {node_name{"n1"}, {}, {}}).starts_with("n1 is already being fenced by n2 (attempt "));
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(refused(c, {node_name{"n1"}, {}, {}}) == "n1 is already fenced");
  CHECK(refused(c, {node_name{"n1"}, c.node("n1").boot, "x"}) == "n1 is already fenced");
}

TEST_CASE("an operator's word: for a node that is away, and for the boot that he has seen") {
  script c;
  c.assemble();
  c.run("db", "n1");
  auto boot = c.node("n1").boot;
  CHECK(refused(c, {node_name{"n1"}, boot, "x"}).starts_with("n1 is online, so it cannot be confirmed off"));
  c.lose("n1");
  CHECK(refused(c, {node_name{"n1"}, log_index{boot.value - 1}, "x"}).starts_with("n1 has rebooted in the meantime "));
  auto order = order_fence(c.s, {node_name{"n1"}, boot, "unplugged"});
  REQUIRE(order);
  CHECK(c.operator_says(order->what) == refusal::none);
  CHECK(c.held("db", "n1") == nullptr);
  CHECK(c.start("db", "n2") == refusal::none);
}

TEST_CASE("an operator's word: for what a dead boot has left over, whoever started since") {
  auto configuration = cluster::test::three_nodes();
  configuration.resources[0].accepts = {config::proof_kind::operator_word};
  script c(configuration);
  c.assemble();
  c.run("db", "n1");
  auto boot = c.node("n1").boot;
  REQUIRE(c.join("n1", 7) == refusal::none);
  auto order = order_fence(c.s, {node_name{"n1"}, boot, "seen"});
  REQUIRE(order);
  CHECK(c.operator_says(order->what) == refusal::none);
  CHECK(c.held("db", "n1") == nullptr);
  CHECK(refused(c, {node_name{"n1"}, boot, "seen"}).starts_with("n1 is online"));
}

} // namespace troupe::fence_order_test
