#include "actors/cluster/state_codec.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::record_test {

using namespace test;

TEST_CASE("a removal goes from its request to the new voters") {
  stage c;
  c.settle();
  const auto id = c.request(remove_node{n3});
  c.advance(id);
  c.settle();
  REQUIRE(c.advance(id).shutdown);
  CHECK(cluster::decode_snapshot(cluster::encode_snapshot(c.s)).value().content() == c.s.content());
  REQUIRE(c.say(command::node_left{n3, c.session("n3")}, "n3") == refusal::none);
  c.faults.silent = {n3};
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::still_votes);
  CHECK(cluster::member_of(c.s, n3) == nullptr);
  c.operator_says(command::operation_cancelled{id, "remove-node"});
  CHECK_FALSE(c.advance(id).result); // too late
  c.say(command::voters_elected{{{n1, journal_id{1}}, {n2, journal_id{2}}}});
  CHECK(c.operation(id).result.value().how == ending::succeeded);
}

TEST_CASE("a cancelled removal gives the only voter its vote back") {
  stage c;
  c.settle();
  c.say(command::voters_elected{{{n3, journal_id{3}}}});
  const auto before = c.s.config().value;
  const auto id = c.request(remove_node{n3});
  c.advance(id);
  c.settle();
  REQUIRE(std::get<removal_progress>(c.advance(id).step).step == removal_step::transfer_vote);
  CHECK(c.s.config().value != before);
  c.operator_says(command::operation_cancelled{id, "remove-node"});
  CHECK(c.advance(id).result.value().how == ending::cancelled);
  CHECK(c.s.config().value == before);
}

TEST_CASE("a removal does not wait for ever for a node that failed during its shutdown") {
  stage c;
  c.settle();
  const auto id = c.request(remove_node{n3});
  c.advance(id);
  c.settle();
  REQUIRE(c.advance(id).shutdown);
  c.lose("n3");
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::node_unclean);
  c.clock += 1h;
  CHECK(c.advance(id).result.value().needs_attention);
}

TEST_CASE("a step is compare-and-set on the record") {
  stage c;
  const auto id = c.request(leave{n3});
  const auto step = c.decision_on(id).value();
  CHECK(c.operator_says(step) == refusal::not_its_own);
  c.operator_says(command::operation_cancelled{id, "leave"});
  CHECK(c.say(step) == refusal::stale_if);
  CHECK(c.advance(id).result.value().how == ending::cancelled);
}

TEST_CASE("an operation that ends leaves an operator's standby, and nothing of its own") {
  stage c;
  c.settle();
  const auto id = c.request(remove_node{n3}, 5s);
  REQUIRE(c.advance(id).admitted);
  bool by_operator = false;
  SUBCASE("after its deadline") {
    c.clock += 5s;
    CHECK(c.advance(id).result.value().how == ending::timed_out);
  }
  SUBCASE("when it is cancelled") {
    by_operator = true;
    c.operator_says(command::directive{.subject = "n3"});
    CHECK(c.operator_says(command::operation_cancelled{id, "restart"}) == refusal::no_directive);
    c.operator_says(command::operation_cancelled{id, "remove-node"});
    CHECK(c.advance(id).result.value().how == ending::cancelled);
  }
  CHECK(c.in_standby(n3) == by_operator);
  CHECK(cluster::reserver_of(c.s, n3) == nullptr);
}

TEST_CASE("a new attempt dismisses the failure of the last one") {
  stage c;
  c.settle();
  const auto first = c.request(remove_node{n3}, 5s);
  c.advance(first);
  c.clock += 5s;
  REQUIRE(c.advance(first).result.value().needs_attention);
  REQUIRE(c.refusal_of(remove_node{n3}).empty());
  CHECK_FALSE(c.operation(first).result->needs_attention);
}

TEST_CASE("a leave succeeds only if its node leaves gracefully") {
  stage c;
  const auto id = c.request(leave{n3});
  c.advance(id);
  auto expected = ending::failed;
  SUBCASE("lost") {
    c.lose("n3");
    CHECK(c.operation(id).result.value().why.kind == cause_kind::node_lost);
  }
  SUBCASE("rebooted") {
    c.join("n3", 2);
    CHECK(c.operation(id).result.value().why.kind == cause_kind::node_lost);
  }
  SUBCASE("restarted") {
    c.join("n3");
    CHECK(c.operation(id).result.value().why.kind == cause_kind::daemon_restarted);
    CHECK(c.operation(id).result.value().needs_attention);
    CHECK_FALSE(c.in_standby(n3));
  }
  SUBCASE("left") {
    c.say(command::node_left{n3, c.session("n3")}, "n3");
    expected = ending::succeeded;
  }
  CHECK(c.operation(id).result.value().how == expected);
}

TEST_CASE("the number of records is limited") {
  stage c;
  for (std::size_t i = 0; i < max_open; ++i) c.request(leave{n3});
  CHECK(c.refusal_of(leave{n3}) == cause_kind::too_many_operations);
  for (std::size_t i = 0; i < 2 * max_finished; ++i) c.request(leave{n3});
  CHECK(c.s.all<cluster::operation_key>().size() == max_open + max_finished);
}

TEST_CASE("a dry run gives the refusal of the real request") {
  stage c;
  const command::principal alice{n1, "alice"};
  CHECK(rehearse(c.s, remove_node{n1}, alice, {n1}).judged.refusal.value().what.kind == cause_kind::own_node);
  CHECK_FALSE(rehearse(c.s, remove_node{n2}, alice, {n1}).judged.refusal);
  const observations stalled{.self = n1, .faults = {.stalled = {n3}}};
  CHECK(rehearse(c.s, remove_node{n2}, alice, stalled).judged.refusal.value().what.kind == cause_kind::voter_stalled);
}

} // namespace troupe::operations::record_test
