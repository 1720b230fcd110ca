#include "actors/consensus/boot_wait.hpp"
#include "actors/consensus/forks/fork_resolution.hpp"
#include "messages/types/random.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus::forks_test {

using namespace std::chrono_literals;

const node_name first{"n1"}, second{"n2"};

boot_id boot_number(std::uint64_t n) {
  return {{static_cast<std::byte>(n)}};
}

// A log of joins, as one node sees it.
struct joins {
  fork_check check;
  history_update all{.configuration = history_update::configured{}, .skips_slots = true};

  joins(const node_name& self, std::uint64_t boot)
    : check(self, boot_number(boot)) {
    check.update(all);
    join(1, first, 1);
    join(2, second, 2);
  }
  void join(std::uint64_t index, const node_name& node, std::uint64_t boot) {
    auto& m = all.members[node];
    m.dead.push_back(m.boot);
    m.boot = boot_number(boot);
    m.join = {log_index{index}, boot};
    check.update({.members = {{node, m}}});
    check.applied(log_index{index});
  }
  void compact() { check.update(all); }
};

TEST_CASE("fork check: a prefix is no fork, and a join that the longer log lacks is one") {
  joins restored(first, 9), peer(second, 4);
  peer.join(10, first, 3);
  peer.join(20, second, 4);
  SUBCASE("with all milestones in memory") {}
  SUBCASE("after compaction") {
    peer.compact();
  }
  restored.check.applied(log_index{9});
  CHECK_FALSE(peer.check.has_forked(first, restored.check.summary({}), {}));
  CHECK_FALSE(restored.check.has_forked(second, peer.check.summary({}), {}));
  for (std::uint64_t index : {5u, 10u, 15u}) {
    auto forked = restored;
    forked.join(index, first, 9);
    CHECK(peer.check.has_forked(first, forked.check.summary({}), {}));
  }
  restored.join(30, first, 9);
  CHECK(restored.check.has_forked(second, peer.check.summary({}), {}));
}

TEST_CASE("fork check: a node that replays forgotten boots has not forked") {
  joins replaying(first, 9), peer(second, 2);
  peer.join(10, first, 3);
  peer.all.members[first].dead.clear();
  peer.compact();
  CHECK_FALSE(peer.check.has_forked(first, replaying.check.summary({}), {}));
}

TEST_CASE("fork check: no peer is ahead of a sole voter that leads") {
  joins restored(first, 1), peer(second, 2);
  auto ahead = peer.check.summary({slot_number{8}});
  CHECK(restored.check.has_forked(second, ahead, {slot_number{7}, 0, true, true}));
  CHECK_FALSE(restored.check.has_forked(second, ahead, {slot_number{7}, 0, true, false}));
}

TEST_CASE("fork resolution: exactly one side yields, although notices are late and ranks change") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    random_source random{seed};
    const std::array names{first, second};
    std::array nodes{fork_resolution{100}, fork_resolution{200}};
    std::array<fork_resolution::side, 2> sides{{{journal_id{1}}, {journal_id{2}}}};
    std::array<std::vector<std::pair<fork_notice, log_summary>>, 2> sent;
    for (std::size_t i : {0u, 1u}) nodes[i].add(names[1 - i], sides[1 - i].journal);
    for (int step = 0; step < 300; ++step) {
      bool calm = step >= 200;
      auto i = random.below(2);
      sides[i].can_lead = calm || random.below(4) != 0;
      if (!calm) sides[i].log.era = static_cast<std::uint32_t>(random.below(3));
      sent[i].emplace_back(nodes[i].notice_for(names[1 - i], sides[i]), sides[i].log);
      auto age = calm ? 0 : random.below(std::min<std::size_t>(sent[i].size(), 6));
      const auto& [notice, log] = sent[i][sent[i].size() - 1 - age];
      nodes[1 - i].receive(names[i], notice, log, sides[1 - i], instant{step * 1s}, 20s);
    }
    CAPTURE(seed);
    REQUIRE(nodes[0].has_yielded() != nodes[1].has_yielded());
  }
}

TEST_CASE("fork prevention: what ends the wait of a sole voter") {
  boot_wait wait;
  auto waits_at = [&](duration t) {
    return !wait.check({second}, {slot_number{5}, 2}, instant{t}, 20s).awaited.empty();
  };
  REQUIRE(waits_at(0s));
  SUBCASE("the time limit") {
    CHECK(waits_at(19s));
    CHECK_FALSE(waits_at(20s));
  }
  SUBCASE("a peer that is not ahead") {
    wait.heard(second, slot_number{5}, 2, instant{1s});
    CHECK_FALSE(waits_at(1s));
  }
  SUBCASE("only a power reading, once the peer has shown a later election") {
    wait.heard(second, slot_number{9}, 4, instant{1s});
    CHECK(waits_at(1h));
    wait.is_off(second);
    CHECK_FALSE(waits_at(1h));
  }
}

TEST_CASE("fork check: which log has operator changes since the fork") {
  const milestone shared{log_index{3}, 3}, ours{log_index{20}, 1};
  joins node(first, 1);
  node.check.update({.last_change = shared});
  CHECK_FALSE(node.check.has_only_changes(shared));
  node.check.update({.last_change = ours});
  CHECK(node.check.has_only_changes(shared));
  for (std::uint64_t index : {3u, 10u, 20u, 30u}) CHECK_FALSE(node.check.has_only_changes({log_index{index}, 99}));
  node.all.last_change = ours;
  node.compact();
  CHECK(node.check.has_only_changes(shared));
}

TEST_CASE("fork resolution: the only log with operator changes is never given up") {
  for (bool can_lead : {false, true}) {
    const std::array names{first, second};
    std::array nodes{fork_resolution{100}, fork_resolution{200}};
    const std::array<fork_resolution::side, 2> sides{
        {{.journal = journal_id{1}, .log = {.era = 1}, .can_lead = can_lead, .keeps_log = true},
         {.journal = journal_id{2}, .log = {.era = 5}, .can_lead = true}}};
    for (std::size_t i : {0u, 1u}) nodes[i].add(names[1 - i], sides[1 - i].journal);
    for (int step = 0; step < 100; ++step) {
      auto i = static_cast<std::size_t>(step % 2);
      nodes[1 - i].receive(names[i], nodes[i].notice_for(names[1 - i], sides[i]), sides[i].log, sides[1 - i],
                           instant{step * 1s}, 20s);
    }
    CHECK(nodes[0].keeps_log());
    CHECK_FALSE(nodes[0].has_yielded());
    CHECK(nodes[1].has_yielded() == can_lead);
  }
}

} // namespace troupe::consensus::forks_test
