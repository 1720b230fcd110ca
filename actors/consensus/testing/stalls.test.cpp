// Nodes that answer but make no progress, and paths that work only in part.
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::stalls_test {

using namespace consensus_testing;
using namespace std::chrono_literals;

constexpr duration limit = 16s; // for the default `tolerate`

struct running : consensus_testing::cluster {
  std::string first;               // the first leader
  std::vector<std::string> others; // voters, then learners

  explicit running(std::size_t voter_count, std::size_t learners = 0)
    : cluster(voter_count, 1, {}, derive(2s), learners) {
    REQUIRE(pass_until_leader());
    pass(2s);
    first = leader();
    for (const auto& n : nodes) {
      stand(n.name.text);
      if (n.name.text != first) others.push_back(n.name.text);
    }
  }
  member_contact contact_of(const std::string& name) {
    REQUIRE_FALSE(leader().empty());
    const auto all = core(leader()).leader_contact();
    const auto found = std::ranges::find(all, node_name{name}, &member_contact::node);
    REQUIRE(found != all.end());
    return *found;
  }
  duration silence_of(const std::string& name) { return now - contact_of(name).heard.value_or(instant{}); }
  void block_tcp(const std::string& name) {
    for (const auto& n : nodes) tcp_blocked.insert({name, n.name.text});
  }
  bool request_fencing(const std::string& name, const std::string& target) {
    effects out;
    const bool taken = core(name).request_fencing(node_name{target}, now, out);
    carry_out(at(name), out);
    return taken;
  }
};

TEST_CASE("stalls: all nodes learn that a member replays its journal, until it answers in the usual way") {
  running c(3);
  const node_name replaying{c.others[0]};
  c.crash(c.at(replaying.text));
  for (int i = 0; i < 30; ++i) {
    c.core(c.first).peer_replays(replaying, c.now);
    c.pass(100ms);
  }
  CHECK(c.silence_of(replaying.text) < 1s);
  for (const auto& name : {c.first, c.others[1]})
    CHECK(c.core(name).stalled(c.now) == std::vector<stalled_node>{{replaying, stall_cause::replay}});
  c.restart(c.at(replaying.text));
  c.pass(2s);
  CHECK(c.core(c.others[1]).stalled(c.now).empty());
}

TEST_CASE("stalls: a stalled node counts as silent after the limit, and returns when it recovers") {
  for (const auto cause : {stall_cause::disk, stall_cause::network})
    for (const std::string name : {"n1", "n2", "n3", "n4"}) { // the leader, followers and a learner
      CAPTURE(name);
      CAPTURE(cause);
      running c(3, 1);
      if (cause == stall_cause::disk)
        c.at(name).disk_hangs = true;
      else
        c.block_tcp(name);
      c.pass(limit - 2s);
      if (c.leader() != name) CHECK(c.silence_of(name) < 1s);
      for (const auto& n : c.nodes)
        CHECK(n.core->stalled(c.now) == std::vector<stalled_node>{{node_name{name}, cause}});
      c.pass(16s);
      CHECK(c.silence_of(name) > 6s);
      CHECK(c.contact_of(name).withdrawn_for == cause);
      CHECK(c.now - c.core(name).leader_heard(c.now) > 6s);
      const auto pending = c.at(name).unsynced.size();
      c.pass(20s);
      CHECK(c.at(name).unsynced.size() == pending);

      c.at(name).disk_hangs = false;
      c.tcp_blocked.clear();
      c.pass(8s);
      CHECK(c.now - c.core(name).leader_heard(c.now) < 1s);
      for (const auto& n : c.nodes) CHECK(n.core->stalled(c.now).empty());
      CHECK(c.seen.violation().empty());
    }
}

TEST_CASE("stalls: a calm cluster with an odd number of voters writes every ten seconds") {
  for (const std::size_t count : {1U, 3U, 5U}) {
    CAPTURE(count);
    running c(count, 1);
    const auto slots_in = [&](duration time) {
      const auto before = c.seen.newest();
      c.pass(time);
      return c.seen.newest().since(before);
    };
    c.pass(30s);
    CHECK(slots_in(100s) == 10);
    c.propose(c.first, "x");
    c.settle();
    CHECK(slots_in(1s) >= 1); // it records on each disk that the command is chosen
    c.crash(c.at(c.others[0]));
    c.pass(30s);
    CHECK(slots_in(100s) == 10);
  }
}

TEST_CASE("stalls: of even numbers of voters, only two that sync before they fence write every ten seconds") {
  for (const std::size_t count : {2U, 4U})
    for (const bool sync : {false, true}) {
      CAPTURE(count);
      running c(count);
      for (auto& n : c.nodes) n.core->peers_sync_before_off(sync);
      c.pass(30s);
      const auto before = c.seen.newest();
      c.pass(100s);
      CHECK((c.seen.newest().since(before) == 10) == (count == 2 && sync));
    }
}

TEST_CASE("stalls: after an idle pause, the leader counts only on voters that have written") {
  for (const std::string hung : {"", "n1", "n2", "n3"}) {
    CAPTURE(hung);
    running c(3, 1);
    c.pass(43s);
    if (!hung.empty()) c.at(hung).disk_hangs = true;
    c.propose(c.first, "x");
    c.pass(300ms);
    CHECK(c.core(c.first).unproven_voters() ==
          (hung.empty() ? std::vector<node_name>{} : std::vector{node_name{hung}}));
  }
}

TEST_CASE("stalls: a calm cluster notices a stall at most ten seconds later") {
  for (const auto cause : {stall_cause::disk, stall_cause::network})
    for (const std::string name : {"n1", "n2", "n3", "n4"})
      for (const duration calm : {40s, 43s, 46s, 49s}) {
        CAPTURE(name);
        CAPTURE(cause);
        running c(3, 1);
        c.pass(calm);
        if (cause == stall_cause::disk)
          c.at(name).disk_hangs = true;
        else
          c.block_tcp(name);
        c.pass(limit - 2s);
        if (c.leader() != name) CHECK(c.silence_of(name) < 1s);
        c.pass(longest_idle_pause + 5s);
        CHECK(c.contact_of(name).withdrawn_for == cause);
      }
}

TEST_CASE("stalls: a stall is counted at full speed on a node that needs a relay") {
  running c(3);
  c.cut(c.first, c.others[0]);
  c.pass(40s);
  REQUIRE(c.leader() == c.first);
  c.at(c.others[0]).disk_hangs = true;
  c.pass(limit + 8s);
  CHECK(c.now - c.core(c.others[0]).leader_heard(c.now) > 4s);
}

TEST_CASE("stalls: a short freeze of all disks after a pause between writes is not reported") {
  running c(3);
  c.pass(40s);
  for (auto& n : c.nodes) n.disk_hangs = true;
  while (c.at(c.first).unsynced.empty()) c.pass(100ms);
  c.pass(700ms);
  for (const auto& n : c.nodes) CHECK(n.core->stalled(c.now).empty());
}

TEST_CASE("stalls: when all disks hang and recover one by one, no node is blamed") {
  for (const std::size_t count : {1U, 2U, 3U, 4U}) {
    CAPTURE(count);
    running c(count, 1);
    const auto nobody_gives_up_for = [&](duration time) {
      for (const auto end = c.now + time; c.now < end; c.pass(200ms))
        for (const auto& n : c.nodes) {
          REQUIRE(n.split.round == 0);
          REQUIRE((c.now - n.core->leader_heard(c.now) < 4s || n.core->quorum_blocked(c.now)));
        }
    };
    for (auto& n : c.nodes) n.disk_hangs = true;
    nobody_gives_up_for(3 * limit);
    for (auto& n : c.nodes) {
      n.disk_hangs = false;
      nobody_gives_up_for(4s);
    }
    CHECK_FALSE(c.leader().empty());
  }
}

TEST_CASE("stalls: of two voters, only the one with the healthy disk fences") {
  for (const bool leader_hangs : {false, true}) {
    running c(2);
    const auto hung = leader_hangs ? c.first : c.others[0];
    const auto healthy = leader_hangs ? c.others[0] : c.first;
    c.at(hung).disk_hangs = true;
    c.pass(limit);
    CHECK(c.at(healthy).split.round == 0);
    CHECK(c.core(healthy).quorum_blocked(c.now));
    c.pass(5s);
    CHECK(c.at(healthy).split.unopposed);
    CHECK(c.at(hung).split.round == 0);
    CHECK(c.leader().empty());
    c.crash(c.at(hung));
    c.prove_dead(healthy, hung);
    c.pass(3s); // the proof counts when its reports have stopped
    CHECK(c.leader() == healthy);
  }
}

TEST_CASE("stalls: a voter with a hung disk does not fence when the link is cut as well") {
  for (const std::string hung : {"n1", "n2"}) {
    running c(2);
    c.at(hung).disk_hangs = true;
    c.pass(8s);
    c.cut("n1", "n2");
    c.pass(8s);
    for (const auto& n : c.nodes) CHECK((n.split.round == 0) == (n.name.text == hung));
    c.at(hung).disk_hangs = false;
    c.pass(4s);
    CHECK(c.at(hung).split.round != 0);
  }
}

TEST_CASE("stalls: two healthy voters of four fence two stalled ones, but one does not fence three") {
  running c(4);
  c.at("n3").disk_hangs = c.at("n4").disk_hangs = true;
  SUBCASE("two") {
    c.pass(limit + 8s);
    CHECK(c.at("n1").split.others == std::vector{node_name{"n3"}, node_name{"n4"}});
    CHECK(c.at("n3").split.round == 0);
  }
  SUBCASE("three") {
    c.pass(8s);
    c.at("n2").disk_hangs = true;
    c.pass(limit - 2s);
    for (const auto& n : c.nodes) CHECK(n.split.round == 0);
  }
}

TEST_CASE("stalls: an exclusion ends with its cause") {
  running c(2);
  SUBCASE("disk") {
    c.at("n2").disk_hangs = true;
    c.pass(2 * limit);
  }
  SUBCASE("TCP: both voters count their turns from the same moment") {
    c.block_tcp("n2");
    c.pass(2 * limit);
    CHECK(c.at("n2").split.round != 0);
    CHECK(c.at("n1").split.heard == c.at("n2").split.heard);
    CHECK_FALSE(c.at("n1").split.unopposed);
    CHECK_FALSE(c.at("n2").split.unopposed);
  }
  CHECK(c.at("n1").split.daemons_answer);
  for (const auto& n : c.nodes) CHECK(n.core->quorum_blocked(c.now));
  c.at("n2").disk_hangs = false;
  c.tcp_blocked.clear();
  c.pass(6s);
  CHECK_FALSE(c.leader().empty());
  for (const auto& n : c.nodes) CHECK(n.split.round == 0);
}

TEST_CASE("stalls: an operator can have the other voter fenced while there is no leader") {
  running c(2);
  CHECK_FALSE(c.request_fencing("n1", "n2"));
  c.block_tcp("n2");
  c.pass(8s);
  CHECK_FALSE(c.request_fencing("n1", "n1"));
  REQUIRE(c.request_fencing("n1", "n2"));
  c.pass(limit);
  CHECK(c.at("n1").split.requested);
  CHECK(c.at("n2").split.round == 0);
  CHECK_FALSE(c.request_fencing("n2", "n1"));
  c.core("n1").fencing_failed(c.at("n1").split.round);
  c.tcp_blocked.clear();
  CHECK(c.pass_until_leader());
}

TEST_CASE("stalls: a voter that sends but does not hear is excluded, and both count turns from the same time") {
  for (const bool leader_is_deaf : {false, true}) {
    CAPTURE(leader_is_deaf);
    running c(2);
    const auto deaf = leader_is_deaf ? c.first : c.others[0];
    const auto healthy = leader_is_deaf ? c.others[0] : c.first;
    c.cut(healthy, deaf, true);
    c.pass(4s);
    const auto split = c.at(healthy).split;
    REQUIRE(split.backdated);
    CHECK_FALSE(split.unopposed);
    CHECK(std::chrono::abs(split.heard - c.at(deaf).split.heard) < 100ms);
    c.pass(2 * limit);
    CHECK(c.at(healthy).split == split);
    if (leader_is_deaf) {
      c.heal();
    } else {
      c.crash(c.at(deaf));
      c.prove_dead(healthy, deaf);
    }
    CHECK(c.pass_until_leader());
    CHECK(c.seen.violation().empty());
  }
}

TEST_CASE("stalls: a proof does not count for an excluded voter that still answers") {
  running c(2);
  c.at("n2").disk_hangs = true;
  c.pass(limit + 5s);
  const auto round = c.at("n1").split.round;
  REQUIRE(round != 0);
  c.prove_dead("n1", "n2");
  c.pass(4s);
  CHECK(c.leader().empty());
  CHECK(c.at("n1").split.round != round);
  CHECK(c.at("n1").split.refuted == std::vector{node_name{"n2"}});
}

TEST_CASE("stalls: a rebooted voter fences its stalled peer, unless the peer may have continued alone") {
  for (const std::string situation : {"disk", "tcp", "request", "continued"}) {
    CAPTURE(situation);
    running c(2);
    if (situation == "continued") {
      c.crash(c.at("n1"));
      c.pass(3s);
      c.prove_dead("n2", "n1");
      c.pass(3s);
      REQUIRE(c.leader() == "n2");
      c.block_tcp("n2");
    } else {
      if (situation == "tcp") c.block_tcp("n2");
      c.at("n2").disk_hangs = situation != "tcp";
      c.pass(7s);
      c.crash(c.at("n1"));
    }
    c.restart(c.at("n1"));
    c.pass(8s);
    CHECK(c.at("n1").split.round == 0);
    if (situation == "request")
      REQUIRE(c.request_fencing("n1", "n2"));
    else
      c.pass(2 * limit);
    REQUIRE((c.at("n1").split.round == 0) == (situation == "continued"));
    if (situation == "continued") continue;
    c.crash(c.at("n2"));
    c.prove_dead("n1", "n2");
    c.pass(3s);
    CHECK(c.leader() == "n1");
    CHECK(c.seen.violation().empty());
  }
}

TEST_CASE("stalls: a rebooted voter is confirmed only if it has all that its peer may have decided alone") {
  replica_log log;
  const auto confirms = [&](std::uint64_t shared_from, std::uint64_t chosen) {
    split_standing s(log);
    s.answered({.attempt = 1,
                .granted = true,
                .promised = {},
                .chosen = slot_number{chosen},
                .leader = {},
                .contacts = {},
                .shared_from = slot_number{shared_from}},
               log, 0);
    CHECK_FALSE(s.holds(0));
    s.set_peer_stalled(true);
    CHECK_FALSE(s.holds(1));
    return s.holds(0);
  };
  log.put(slot_number{1}, {}, std::make_shared<const batch>());
  CHECK(confirms(1, 1));
  CHECK_FALSE(confirms(0, 0)); // an older version
  CHECK_FALSE(confirms(2, 1)); // slot 1 is only accepted here
  CHECK_FALSE(confirms(1, 2)); // this log was restored from a snapshot
}

TEST_CASE("stalls: a voter relays for a node whose path to the leader works only in part") {
  for (const bool one_way : {true, false})
    for (const std::size_t index : {0U, 2U}) { // a voter and a learner
      running c(3, 1);
      const auto name = c.others[index];
      c.tcp_blocked.insert({name, c.first});
      if (one_way) c.cut(name, c.first, true);
      for (const auto end = c.now + 2 * limit; c.now < end; c.pass(100ms)) REQUIRE(c.silence_of(name) < 2s);
      CHECK(c.leader() == c.first);
      CHECK(c.core(name).via().text != c.first);
      CHECK(c.core(name).stalled(c.now).empty());
      c.heal();
      c.tcp_blocked.clear();
      c.pass(8s);
      CHECK(c.core(name).via().text == c.first);
    }
}

} // namespace troupe::stalls_test
