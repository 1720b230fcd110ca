// Who votes is decided by the log: any set may follow any other, and nobody counts on voters of another era.
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus_elections_test {

using namespace troupe::consensus;
using consensus_testing::cluster;
using strings = std::vector<std::string>;

constexpr std::chrono::seconds a_while{3};

// Three voters and two learners; n1 leads, and all are up to date.
cluster ready(plants planted = {}) {
  cluster c{3, 1, planted, consensus_testing::derive(std::chrono::seconds{2}), 2};
  REQUIRE(c.pass_until_leader());
  REQUIRE(c.leader() == "n1");
  c.propose("n1", "before");
  c.pass(a_while);
  return c;
}

role role_of(cluster& c, std::string_view name) {
  return c.core(name).status().now;
}

TEST_CASE("a voter that lost its journal is elected with the new one, and its vote counts") {
  auto c = ready();
  c.crash(c.at("n3"));
  c.wipe(c.at("n3"));
  c.pass(a_while);
  CHECK(role_of(c, "n3") == role::learner);
  CHECK(c.core("n1").status().learners == std::vector{node_name{"n3"}, node_name{"n4"}, node_name{"n5"}});

  CHECK(std::holds_alternative<slot_number>(c.elect("n1", c.voters({"n1", "n2", "n3"}))));
  c.settle();
  CHECK(c.leader() == "n1"); // at once: nobody waits for a silence
  CHECK(role_of(c, "n3") == role::follower);

  c.crash(c.at("n2"));
  c.propose("n1", "after");
  c.pass(a_while);
  CHECK(c.log_of("n3") == strings{"before", "after"}); // a majority with the vote of n3
  CHECK(c.seen.violation() == "");
}

TEST_CASE("voters that have nobody in common with those before them go on where these ended") {
  auto c = ready();
  c.elect("n1", c.voters({"n4", "n5"}));
  c.pass(a_while);
  CHECK((c.leader() == "n4" || c.leader() == "n5"));
  CHECK(role_of(c, "n1") == role::learner);
  for (auto old : {"n1", "n2", "n3"}) c.crash(c.at(old));
  c.propose(c.leader(), "after");
  c.pass(a_while);
  CHECK(c.log_of("n4") == strings{"before", "after"});
  CHECK(c.log_of("n5") == strings{"before", "after"});
  CHECK(c.seen.violation() == "");
}

TEST_CASE("nothing is taken in behind an election until it is held") {
  auto c = ready();
  c.elect("n1", c.voters({"n1", "n2", "n4"}));
  CHECK(c.propose("n1", "too early") == proposal_result{refused::queue_full});
  c.settle();
  CHECK(std::holds_alternative<slot_number>(c.propose("n1", "in time")));
  c.pass(a_while);
  CHECK(c.log_of("n4") == strings{"before", "in time"});
}

// n2 and n3 decide that n4 and n5 vote beside n3; n1 was cut off. What it gets accepted by n2 then is nobody's
// decision.
TEST_CASE("a leader that missed an election decides nothing with the voters that it knows") {
  auto c = ready();
  c.isolate("n1");
  c.now += std::chrono::milliseconds{1100};
  c.wake("n3");
  c.settle();
  REQUIRE(c.leader() == "n3");
  c.elect("n3", c.voters({"n3", "n4", "n5"}));
  c.settle();
  REQUIRE(c.leader() == "n3");
  c.propose("n3", "new");
  c.heal();
  c.propose("n1", "old");
  c.settle();
  c.pass(a_while);
  CHECK(c.log_of("n1") == strings{"before", "new"});
  CHECK(role_of(c, "n1") == role::learner);
  CHECK(c.seen.violation() == "");
}

TEST_CASE("who votes is remembered: in the journal, and in the snapshot that replaces it") {
  for (bool snapshot : {false, true}) {
    auto c = ready();
    c.elect("n1", c.voters({"n4", "n5"}));
    c.pass(a_while);
    if (snapshot)
      for (auto& n : c.nodes) c.make_snapshot(n);
    c.settle();
    for (auto& n : c.nodes) c.crash(n);
    for (auto& n : c.nodes) c.restart(n);
    CHECK(role_of(c, "n1") == role::learner);
    CHECK(role_of(c, "n4") == role::follower);
    REQUIRE(c.pass_until_leader());
    CHECK((c.leader() == "n4" || c.leader() == "n5"));
    CHECK(c.seen.violation() == "");
  }
}

TEST_CASE("who lags behind an election follows the leader that it does not know as a voter yet") {
  auto c = ready();
  c.elect("n1", c.voters({"n4", "n5"}));
  c.pass(a_while);
  auto leader = c.leader();
  c.crash(c.at("n2"));
  c.at("n2").disk.clear(); // as far behind as can be
  c.at("n2").journal = journal_id{77};
  c.restart(c.at("n2"));
  c.wire.clear();
  c.wake(leader); // a tick
  REQUIRE(c.deliver<tick>(leader, "n2"));
  CHECK(c.core("n2").leader() == node_name{leader});
  CHECK(c.flying<ack>("n2", leader).size() == 1); // or it would count as lost
  c.pass(a_while);
  CHECK(c.log_of("n2") == strings{"before"});
}

TEST_CASE("who missed an election asks whoever knows of it, though it has only heard of voters that are gone") {
  auto c = ready();
  c.crash(c.at("n3"));
  c.elect("n1", c.voters({"n3", "n4", "n5"}));
  c.pass(a_while);
  std::string first = c.leader(), other = first == "n4" ? "n5" : "n4";
  REQUIRE((first == "n4" || first == "n5"));
  for (auto old : {"n1", "n2"}) c.crash(c.at(old));
  c.restart(c.at("n3"));
  c.wire.clear();
  c.wake(first); // a tick
  REQUIRE(c.deliver<tick>(first, "n3"));
  REQUIRE(c.flying<learn>("n3", first).size() == 1);
  c.crash(c.at(first));
  c.pass(std::chrono::minutes{1});
  CHECK((c.leader() == "n3" || c.leader() == other)); // two of three
  c.propose(c.leader(), "after");
  c.pass(a_while);
  CHECK(c.log_of("n3") == strings{"before", "after"});
}

TEST_CASE("no restart finds a promise to voters of whose election it knows nothing") {
  auto c = ready();
  c.crash(c.at("n3"));
  c.wipe(c.at("n3"));
  c.pass(a_while);
  c.sync_at_once = false;
  c.elect("n1", c.voters({"n1", "n2", "n3"}));
  auto sync = [&](const char* name) {
    while (c.sync(c.at(name))) {
    }
  };
  REQUIRE(c.deliver<accept>("n1", "n2"));
  sync("n2");
  sync("n1");
  REQUIRE(c.deliver<accepted>("n2", "n1"));
  REQUIRE(c.core("n1").status().promised.era == 1); // it campaigns, and nothing of that is durable
  for (auto& n : c.nodes) c.crash_writing(n);
  c.wire.clear();
  for (auto& n : c.nodes) c.restart(n);
  c.sync_at_once = true;
  CHECK(c.pass_until_leader());
  CHECK(role_of(c, "n3") != role::learner);
}

} // namespace troupe::consensus_elections_test
