// What the replica does for an import: it fetches a newer snapshot, and keeps older daemons from leading after one.
#include "actors/consensus/forks/fork_check.hpp"
#include "actors/consensus/older_daemons.hpp"
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus_testing::import_test {

using namespace std::chrono_literals;

TEST_CASE("import: a replica with a complete log installs a peer's newer snapshot, and replays what follows it") {
  auto limits = derive(2s);
  limits.chunk_bytes = 64;
  cluster c(3, 1, {}, limits);
  c.state_bytes = 1000;
  REQUIRE(c.pass_until_leader());
  const auto leader = c.leader();
  auto& importing = c.at(leader == "n1" ? "n2" : "n1");
  const auto commit = [&](const char* command) {
    c.propose(leader, command);
    c.pass(1s);
  };
  commit("before");
  importing.core->seek_snapshot(true);
  commit("nobody has a snapshot");
  CHECK(importing.core->log().snapshot() == nullptr);

  importing.core->seek_snapshot(false);
  c.make_snapshot(c.at(leader));
  const auto taken_at = c.core(leader).log().snapshot_slot();
  commit("after");
  c.pass(2 * snapshot_search::ask_interval);
  CHECK(importing.core->log().snapshot() == nullptr);

  importing.core->seek_snapshot(true);
  c.pass(1s);
  CHECK(importing.core->log().snapshot_slot() == taken_at);
  CHECK(importing.applied == importing.core->log().chosen());
  c.crash(importing);
  c.restart(importing);
  CHECK(importing.core->log().snapshot_slot() == taken_at);
  commit("later");
  CHECK(c.log_of(importing.name.text) == c.log_of(leader));
  CHECK(c.seen.violation() == "");
}

TEST_CASE("import: an older daemon gets no vote from the acceptance of an import on") {
  replica_log log;
  const slot_number first{1}, second{2};
  const auto put = [&](slot_number slot, const byte_buffer& command) {
    log.put(slot, {}, std::make_shared<const batch>(batch{{command}}));
  };
  const auto withholds = [&](slot_number applied, std::uint32_t level, std::uint32_t sender) {
    const bool answer = withholds_vote(log, applied, level, sender, prepare{});
    CHECK(withholds_vote(log, applied, level, sender, accept{}) == answer);
    CHECK_FALSE(withholds_vote(log, applied, level, sender, learned{})); // it may replace an import that was not chosen
    return answer;
  };
  const byte_buffer large(1000, std::byte{7});
  put(first, command::cut(large, 100).front());
  CHECK_FALSE(withholds({}, oldest_level, oldest_level));
  put(second, command::cut_import(large, 100).front());
  CHECK(withholds({}, oldest_level, oldest_level));
  CHECK_FALSE(withholds({}, oldest_level, known_level));
  CHECK(withholds(second, known_level, oldest_level));
  CHECK_FALSE(withholds(second, oldest_level, oldest_level)); // the import was incomplete
}

TEST_CASE("import: another hash of the configuration is no fork, but another join is") {
  const node_name self{"n1"}, peer{"n2"};
  const auto log_with = [](const node_name& node, std::uint64_t hash, bool is_provisional) {
    fork_check check(node, {});
    check.applied(log_index{5}, is_provisional);
    check.update({.configuration = history_update::configured{.version = {log_index{5}, hash}}, .skips_slots = true});
    return check;
  };
  auto importing = log_with(self, 1, true);
  auto exact = log_with(peer, 2, false);
  const auto sees_fork = [&] {
    return std::pair{importing.has_forked(peer, exact.summary({}), {}),
                     exact.has_forked(self, importing.summary({}), {})};
  };
  CHECK(sees_fork() == std::pair{false, false});
  CHECK(exact.has_forked(self, log_with(self, 1, false).summary({}), {}));

  const auto join = [&](fork_check& check, std::uint64_t boot, bool is_provisional) {
    check.applied(log_index{6}, is_provisional);
    check.update({.members = {{peer, {.join = {log_index{6}, boot}}}}});
  };
  join(importing, 7, true);
  join(exact, 8, false);
  CHECK(sees_fork() == std::pair{true, true});
  exact.halted();
  CHECK(sees_fork() == std::pair{true, true});
  importing.halted();
  CHECK(sees_fork() == std::pair{false, false});
}

} // namespace troupe::consensus_testing::import_test
