// What operators order for machines: fencings that stand, and a shutdown of all.
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::orders_test {

using namespace test;
using command::directive_kind;

struct orders : script {
  using script::script;

  refusal order(command::directive d) {
    command::command c;
    c.from.at = clock;
    c.from.level = s.constitution().level;
    c.from.by = {node_name{"n1"}, "alice (1000)"};
    c.what = std::move(d);
    last = apply(s, s.index().next(), c);
    return last.answer.refused;
  }
  refusal fence(const char* name, log_index boot) {
    return order({.kind = directive_kind::fence, .subject = name, .boot = boot});
  }
  refusal take_back(const char* name) {
    return order({.kind = directive_kind::fence, .subject = name, .lifted = true});
  }
  bool ordered(const char* name) const { return fencing_ordered(s, node_name{name}) != nullptr; }
  bool on_standby(const char* name) const { return s.find(directive_key{directive_kind::standby, name}) != nullptr; }
};

TEST_CASE("an ordered fencing stands until the boot that it was meant for is dead") {
  orders c;
  c.assemble();
  CHECK(c.attempt("n1") == refusal::no_need);
  REQUIRE(c.fence("n1", c.node("n1").boot) == refusal::none);
  CHECK(c.attempt("n1") == refusal::none);
  c.join("n2"); // the executor's session is over
  CHECK(c.s.find(attempt_key{node_name{"n1"}})->value.ended == attempt::end::executor_lost);
  CHECK(c.ordered("n1"));
  CHECK(c.attempt("n1", "n3") == refusal::none);
  CHECK(c.prove("n1", "n3") == refusal::none);
  CHECK_FALSE(c.ordered("n1"));
}

TEST_CASE("an order that comes late is refused for a node that has started again, or was proved dead") {
  orders c;
  c.assemble();
  auto boot = c.node("n1").boot;
  REQUIRE(c.fence("n1", boot) == refusal::none);
  c.join("n1", 1); // the same boot, another daemon
  CHECK(c.ordered("n1"));
  c.join("n1", 2);
  CHECK_FALSE(c.ordered("n1"));
  CHECK(c.fence("n1", boot) == refusal::boot_gone);
  CHECK(c.fence("n1", {}) == refusal::boot_gone);
  CHECK(c.order({.kind = directive_kind::fence, .subject = "n1"}) == refusal::boot_gone);
  CHECK(c.fence("n9", {}) == refusal::unknown_node);
}

TEST_CASE("a node that was ordered to be fenced before it ever joined is spared when it does") {
  orders c;
  c.join("n1");
  c.join("n2");
  REQUIRE(c.fence("n3", {}) == refusal::none);
  REQUIRE(c.attempt("n3") == refusal::none);
  c.join("n3");
  CHECK_FALSE(c.ordered("n3"));
  CHECK(c.s.find(attempt_key{node_name{"n3"}})->value.ended == attempt::end::failed);
}

TEST_CASE("an order is taken back, and the attempt with it that nothing else waits for") {
  orders c;
  c.assemble();
  CHECK(c.take_back("n1") == refusal::no_directive);
  c.fence("n1", c.node("n1").boot);
  c.attempt("n1");
  REQUIRE(c.take_back("n1") == refusal::none);
  CHECK_FALSE(c.ordered("n1"));
  CHECK(c.s.find(attempt_key{node_name{"n1"}})->value.ended == attempt::end::failed);

  c.run("db", "n2");
  c.lose("n2");
  c.fence("n2", c.node("n2").boot);
  c.attempt("n2", "n3");
  REQUIRE(c.take_back("n2") == refusal::none);
  CHECK(c.s.find(attempt_key{node_name{"n2"}})->value.ended == attempt::end::open); // it is lost, and may run db
}

TEST_CASE("an attempt that comes after its order was taken back does not pass for a revival") {
  auto switched = three_nodes();
  auto& device = switched.devices.emplace_back();
  device.name = device_name{"power"};
  device.targets = {node_name{"n3"}};
  orders c(switched);
  c.assemble();
  c.lose("n3");
  REQUIRE(may_be_revived(c.s, node_name{"n3"}));
  command::command late;
  late.from = {.level = c.s.constitution().level, .at = c.clock, .why = reason::operator_request};
  late.what = command::fence_attempt{node_name{"n3"}, c.node("n3").boot, node_name{"n2"}, c.session("n2"), 1};
  CHECK(apply(c.s, c.s.index().next(), late).answer.refused == refusal::no_need);
  CHECK(c.attempt("n3") == refusal::none);
}

TEST_CASE("a shutdown puts all who are here on a standby of their own, at once, and ends when they have gone") {
  orders c;
  c.assemble();
  c.lose("n3");
  c.order({.kind = directive_kind::standby, .subject = "n2", .note = "new disk"});
  REQUIRE(c.order({.kind = directive_kind::shutdown, .note = "power cut"}) == refusal::none);
  CHECK(c.s.find(directive_key{directive_kind::standby, "n1"})->value.owner == "n1"); // who lifts it when it is back
  CHECK(c.s.find(directive_key{directive_kind::standby, "n2"})->value.owner == "alice (1000)");
  CHECK_FALSE(c.on_standby("n3"));
  CHECK(is_told_to_go(c.s, c.node("n1")));
  CHECK(is_told_to_go(c.s, c.node("n2")));
  CHECK_FALSE(is_told_to_go(c.s, c.node("n3")));
  c.join("n1", 2);
  CHECK_FALSE(is_told_to_go(c.s, c.node("n1")));
  CHECK(c.s.find(directive_key{directive_kind::shutdown, ""}) != nullptr); // n2 has yet to hear of it
  c.join("n2", 2);
  CHECK(c.s.find(directive_key{directive_kind::shutdown, ""}) == nullptr);
}

TEST_CASE("a node that is shutting down with the cluster may repeat the request for a node that has joined since") {
  const command::directive shutdown{.kind = directive_kind::shutdown};
  orders c;
  c.assemble();
  c.lose("n3");
  REQUIRE(c.order(shutdown) == refusal::none);
  c.join("n3", 2);
  CHECK(c.say(shutdown, "n3") == refusal::not_its_own);
  CHECK(c.say(shutdown, "n1") == refusal::none);
  CHECK(is_told_to_go(c.s, c.node("n3")));
  CHECK(c.on_standby("n3"));
}

TEST_CASE("a node cannot request a shutdown by itself") {
  orders c;
  c.assemble();
  CHECK(c.say(command::directive{.kind = directive_kind::shutdown}) == refusal::not_its_own);
}

TEST_CASE("an order on its way says how long its caller waits, and how far its desk has read") {
  command::command c{
      {.causes = {log_index{3}}, .by = {node_name{"n1"}, "alice"}, .client = client_id{5}, .sequence = 1},
      command::cleanup{}};
  auto plain = command::encode(c);
  c.from.patience = 1500ms;
  c.from.read_to = log_index{77};
  auto carried = command::encode(c);
  CHECK(command::decode(carried).value() == c);
  CHECK(carried.size() > plain.size()); // the log's bytes are those of before
}

} // namespace troupe::cluster::orders_test
