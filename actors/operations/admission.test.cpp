#include "actors/cluster/operations/votes.hpp"
#include "actors/operations/testing.hpp"
#include "actors/supervisor/node_loss/election.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::admission_test {

using namespace test;

TEST_CASE("a voter is not spared if the others cannot be counted on") {
  stage c;
  c.settle();
  REQUIRE_FALSE(cluster::can_spare(c.s, n2).obstacle);
  std::string expected;
  SUBCASE("stalled") {
    c.faults.stalled = {n3};
    expected = name_of(cause_kind::voter_stalled);
  }
  SUBCASE("silent") {
    c.faults.silent = {n3};
    expected = name_of(cause_kind::voter_silent);
  }
  SUBCASE("without a vote for its journal") {
    c.faults.catching_up = {n3};
    expected = name_of(cause_kind::voter_catching_up);
  }
  SUBCASE("connected only through that voter") {
    c.faults.cut_links = {{n3, n1}};
    expected = name_of(cause_kind::needed_as_relay);
  }
  SUBCASE("lost") {
    c.lose("n3");
    expected = name_of(cause_kind::voter_offline);
  }
  SUBCASE("shutting down, also under an operator's standby") {
    c.operator_says(command::directive{.subject = "n3"});
    c.say(command::directive{.subject = "n3"}, "n3");
    expected = name_of(cause_kind::voter_leaving);
  }
  SUBCASE("reserved") {
    REQUIRE(c.refusal_of(remove_node{n3}).empty());
    expected = name_of(cause_kind::voter_reserved);
  }
  CHECK(c.refusal_of(leave{n2}) == expected);
  CHECK(c.refusal_of(remove_node{n2}) == expected);
  CHECK_FALSE(c.in_standby(n2));
}

TEST_CASE("of two voters the first gives up its vote, and the other one stays") {
  stage c;
  c.say(command::voters_elected{{{n1, journal_id{1}}, {n2, journal_id{2}}}});
  CHECK(c.refusal_of(leave{n1}).empty());
  CHECK(c.refusal_of(leave{n2}) == cause_kind::voter_reserved);
  CHECK(c.refusal_of(leave{n3}).empty());
}

TEST_CASE("a voter is not spared if a non-voter reaches no other one") {
  stage c;
  SUBCASE("it runs resources") {
    c.settle();
    REQUIRE(cluster::holds_anything(c.s, n3));
  }
  SUBCASE("it is idle") {
    REQUIRE_FALSE(cluster::holds_anything(c.s, n3));
  }
  c.say(command::voters_elected{{{n1, journal_id{1}}, {n2, journal_id{2}}}});
  c.faults.cut_links = {{n3, n2}};
  CHECK(c.refusal_of(leave{n1}) == cause_kind::needed_as_relay);
  CHECK(c.refusal_of(leave{n2}).empty());
}

TEST_CASE("the kernel refuses a step that counts on a voter which has begun to leave") {
  stage c;
  const auto first = c.request(leave{n2}), second = c.request(leave{n3});
  const auto late = c.decision_on(second).value();
  REQUIRE(c.say(c.decision_on(first).value()) == refusal::none);
  CHECK(c.say(late) == refusal::stale_if);
}

TEST_CASE("admission is checked again before the shutdown") {
  stage c;
  c.settle();
  const auto id = c.request(remove_node{n3});
  REQUIRE(c.say(c.decision_on(id).value()) == refusal::none);
  c.settle();
  c.faults.cut_links = {{n1, n2}};
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::needed_as_relay);
  CHECK_FALSE(c.operation(id).shutdown);
  c.faults = {};
  CHECK(c.advance(id).shutdown == shut_down{n3, c.session("n3")});
}

TEST_CASE("of two removals without an operation only the first stops its node") {
  stage c;
  CHECK(c.operator_says(command::node_removal{n2, c.session("n2")}) == refusal::none);
  CHECK(c.operator_says(command::node_removal{n3, c.session("n3")}) == refusal::few_voters);
  CHECK(c.operator_says(command::node_removal{n2, c.session("n2")}) == refusal::none);
}

TEST_CASE("a removed node loses its vote although its successor has never joined") {
  auto configuration = cluster::test::three_nodes();
  configuration.nodes.push_back(configuration.nodes.back());
  configuration.nodes.back().name = node_name{"n4"};
  stage c(configuration);
  REQUIRE(c.say(command::node_left{n3, c.session("n3")}, "n3") == refusal::none);
  std::erase_if(configuration.nodes, [](const auto& n) { return n.name == n3; });
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), configuration}) ==
          refusal::none);
  CHECK(supervisor::wanted_voters(c.s, {}) == std::vector<voter>{{n1, journal_id{1}}, {n2, journal_id{2}}});
}

} // namespace troupe::operations::admission_test
