// Exactly half of the voters is left: when may it go on, and what would happen without each of the rules.
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus_tie_test {

using namespace troupe::consensus;
using consensus_testing::cluster;
using strings = std::vector<std::string>;

constexpr std::chrono::seconds a_while{5};

// All stand and are up to date; n1 leads.
cluster ready(std::size_t voters = 2) {
  cluster c{voters, 1};
  REQUIRE(c.pass_until_leader());
  c.propose(c.leader(), "before");
  c.pass(a_while);
  for (auto& n : c.nodes) c.stand(n.name.text);
  REQUIRE(c.leader() == "n1");
  return c;
}

std::size_t votes(cluster& c, std::string_view name) { // of how many a majority is needed, by its own log
  std::size_t all = 0;
  for (slot_number s{1}; s <= c.at(name).applied; s = s.next())
    if (auto n = c.seen.decided(s).elects.size(); n != 0) all = n;
  return all;
}

TEST_CASE("the voter that is left elects itself once the other is proved dead, and goes on") {
  auto c = ready();
  c.crash(c.at("n1"));
  c.pass(a_while);
  CHECK(c.leader() == "");
  CHECK(c.at("n2").split.others == std::vector{node_name{"n1"}});
  c.prove_dead("n2", "n1");
  c.pass(a_while);
  CHECK(c.leader() == "n2");
  CHECK(votes(c, "n2") == 1);
  CHECK(c.at("n2").split.round == 0);
  c.propose("n2", "alone");
  c.pass(a_while);
  CHECK(c.log_of("n2") == strings{"before", "alone"});

  // Who was the only voter by its own journal starts alone, at once, and needs to stand for nothing.
  c.crash(c.at("n2"));
  c.restart(c.at("n2"));
  c.pass(a_while);
  CHECK(c.leader() == "n2");
  CHECK(c.seen.violation() == "");
}

TEST_CASE("a half that has lost one of its own seeks no proof any more") {
  auto c = ready(4);
  c.crash(c.at("n1"));
  c.crash(c.at("n2"));
  c.pass(a_while);
  auto round = c.at("n3").split.round;
  REQUIRE(round != 0);
  c.pass(a_while);
  CHECK(c.at("n3").split.round == round);
  c.crash(c.at("n4"));
  c.pass(a_while);
  CHECK(c.at("n3").split.round == 0);
}

TEST_CASE("who returns follows, and votes again when it is elected") {
  auto c = ready();
  c.crash(c.at("n1"));
  c.pass(a_while);
  c.prove_dead("n2", "n1");
  c.pass(a_while);
  c.propose("n2", "alone");
  c.restart(c.at("n1"));
  c.pass(a_while);
  CHECK(c.leader() == "n2");
  CHECK(c.core("n1").status().now == role::learner);
  CHECK(c.log_of("n1") == strings{"before", "alone"});
  c.elect("n2", c.voters({"n1", "n2"}));
  c.pass(a_while);
  CHECK(c.core("n1").status().now != role::learner);
  CHECK(votes(c, "n1") == 2);
  CHECK(c.seen.violation() == "");
}

TEST_CASE("nobody decides alone who has not voted with the others since it booted") {
  auto c = ready();
  c.crash(c.at("n1"));
  c.pass(a_while);
  c.prove_dead("n2", "n1");
  c.pass(a_while);
  c.propose("n2", "alone"); // acknowledged: n1 must never go on without it
  c.pass(a_while);
  c.crash(c.at("n2"));
  c.restart(c.at("n1")); // a new boot: it does not stand
  c.pass(a_while);
  CHECK(c.at("n1").split.round == 0);
  c.prove_dead("n1", "n2");
  c.pass(a_while);
  CHECK(c.leader() == "");

  SUBCASE("if it did, a change that was acknowledged would be lost") {
    c.stand("n1");
    c.pass(a_while);
    c.prove_dead("n1", "n2");
    c.pass(a_while);
    c.propose("n1", "another");
    c.pass(a_while);
    CHECK(c.seen.violation() != "");
  }
  SUBCASE("with the other one it goes on") {
    c.restart(c.at("n2"));
    c.pass(a_while);
    CHECK(c.log_of("n1") == strings{"before", "alone"});
    CHECK(c.seen.violation() == "");
  }
}

TEST_CASE("a proof is void when the other one has spoken since it was sought") {
  auto c = ready();
  c.cut("n1", "n2");
  c.pass(a_while);
  auto asked = c.at("n2").split;
  REQUIRE(asked.round != 0);
  c.heal(); // n1 was off when it was read, and is here again
  c.pass(a_while);
  CHECK(c.at("n2").split.round == 0);
  c.cut("n1", "n2");
  c.pass(a_while);
  CHECK(c.at("n2").split.round != asked.round);
  effects out;
  c.core("n2").proved_dead(asked.round, node_name{"n1"}, c.now, out);
  CHECK(out.empty());
  c.pass(a_while);
  CHECK(c.leader() == "");
  CHECK(c.seen.violation() == "");
}

TEST_CASE("what it has accepted is taken for chosen first") {
  auto c = ready();
  c.propose("n1", "acknowledged");
  REQUIRE(c.deliver<accept>("n1", "n2"));
  while (c.sync(c.at("n2"))) continue;
  while (c.sync(c.at("n1"))) continue;
  REQUIRE(c.deliver<accepted>("n2", "n1")); // n1 tells who asked, and dies
  c.crash(c.at("n1"));
  c.wire.clear();
  c.pass(a_while);
  c.prove_dead("n2", "n1");
  c.pass(a_while);
  CHECK(c.log_of("n2") == strings{"before", "acknowledged"});
  CHECK(c.leader() == "n2");
  CHECK(c.seen.violation() == "");
}

TEST_CASE("if that elects others, they decide") {
  cluster c{2, 1, {}, consensus_testing::derive(std::chrono::seconds{2}), 1};
  REQUIRE(c.pass_until_leader());
  c.pass(a_while);
  for (auto& n : c.nodes) c.stand(n.name.text);
  REQUIRE(c.leader() == "n1");
  c.elect("n1", c.voters({"n1", "n3"}));
  REQUIRE(c.deliver<accept>("n1", "n2"));
  while (c.sync(c.at("n2"))) continue;
  c.crash(c.at("n1"));
  c.isolate("n3");
  c.wire.clear();
  c.pass(a_while);
  c.prove_dead("n2", "n1");
  c.pass(a_while);
  CHECK(c.leader() == "");
  CHECK(c.core("n2").status().now == role::learner);
  CHECK(c.seen.violation() == "");
}

TEST_CASE("a vote that went with its journal is no longer needed, though its node lives") {
  auto c = ready();
  c.crash(c.at("n1"));
  c.wipe(c.at("n1"));
  c.pass(a_while);
  CHECK(c.leader() == "n2");
  CHECK(votes(c, "n2") == 1);
  CHECK(c.log_of("n1") == strings{"before"});
  CHECK(c.seen.violation() == "");
}

TEST_CASE("what a node has said with an earlier journal does not give up the vote of its new one") {
  const node_name n1{"n1"}, n2{"n2"};
  const journal_id before{1}, ours{2}, renewed{3};
  auto with = [&](journal_id its) {
    configuration c;
    c.voters = {{n1, its}, {n2, ours}};
    return c;
  };
  replica_log log;
  log.begin_with(with(before));
  electorate voters(log, {});
  tie t(voters, {});
  t.stands(true);
  auto asks = [&](journal_id as) { t.heard(n1, {as, pre_vote{1, {}, 0, true}}, instant{}); };
  asks(before);
  // Its disk is replaced. It hears a leader at once, so it asks nobody, and is elected.
  log.install(slot_number{1}, std::make_shared<const byte_buffer>(), with(renewed));
  t.reset();
  SUBCASE("that was long ago") {}
  SUBCASE("it arrives late") {
    asks(before);
  }
  SUBCASE("it was with one that never voted") {
    asks(journal_id{4});
    t.heard(n1, {renewed, ack{}}, instant{});
  }
  t.ask(7, ours);
  CHECK(t.found().value().others == std::vector{n1});
  CHECK_FALSE(t.won());
}

TEST_CASE("the silence of who is elected as he goes counts from his last word as a learner") {
  auto c = ready();
  c.elect("n1", c.voters({"n1"}));
  c.pass(4 * a_while);
  auto both = c.voters({"n1", "n2"});
  auto went = c.now;
  c.crash(c.at("n2"));
  c.elect("n1", both);
  c.pass(a_while);
  REQUIRE(c.at("n1").split.round != 0);
  CHECK(went - c.at("n1").split.heard < a_while);
}

TEST_CASE("a journal that takes no more for now may come back, and keeps its vote") {
  auto c = ready();
  c.lose_journal("n1");
  c.pass(a_while);
  CHECK(c.leader() == "");
  CHECK(votes(c, "n2") == 0);
}

TEST_CASE("two of four go on together, when both others are proved dead and neither hears them") {
  auto c = ready(4);
  c.crash(c.at("n1"));
  c.crash(c.at("n2"));
  c.pass(a_while);
  auto who = c.at("n3").split.round != 0 ? "n3" : "n4";
  CHECK(c.at(who).split.others == std::vector{node_name{"n1"}, node_name{"n2"}});
  c.prove_dead(who, "n1");
  c.pass(a_while);
  CHECK(c.leader() == "");

  SUBCASE("they elect themselves") {
    c.prove_dead(who, "n2");
    c.pass(a_while);
    CHECK(!c.leader().empty());
    CHECK(votes(c, "n3") == 2);
    CHECK(votes(c, "n4") == 2);
    // And one of the two again.
    auto rest = c.leader() == "n3" ? "n4" : "n3";
    c.crash(c.at(c.leader()));
    c.pass(a_while);
    c.prove_dead(rest, rest == std::string_view{"n3"} ? "n4" : "n3");
    c.pass(a_while);
    CHECK(c.leader() == rest);
    CHECK(votes(c, rest) == 1);
  }
  SUBCASE("not if one of them has heard the dead since") {
    auto other = who == std::string_view{"n3"} ? "n4" : "n3";
    c.cut("n1", who);
    c.restart(c.at("n1")); // its new boot talks to one of them
    c.wake("n1");
    while (c.flying<pre_vote>("n1", other).empty()) c.wake("n1");
    REQUIRE(c.deliver<pre_vote>("n1", other));
    c.wire.clear();
    c.crash(c.at("n1"));
    c.prove_dead(who, "n2");
    c.settle();
    CHECK(votes(c, who) == 0);
  }
  CHECK(c.seen.violation() == "");
}

TEST_CASE("who follows a leader again seeks no proof, though it has not heard the others") {
  auto c = ready(4);
  c.crash(c.at("n1"));
  c.cut("n2", "n3"); // only n4 hears both
  c.now += a_while;
  while (c.flying<pre_vote>("n3", "n4").empty()) c.wake("n3");
  c.deliver<pre_vote>("n3", "n4");
  c.deliver<pre_vote_answer>("n4", "n3");
  REQUIRE(c.at("n3").split.round != 0);
  c.pass(a_while);
  REQUIRE(c.leader() == "n4");
  CHECK(c.at("n3").split.round == 0);
  CHECK(c.at("n2").split.round == 0);
}

} // namespace troupe::consensus_tie_test
