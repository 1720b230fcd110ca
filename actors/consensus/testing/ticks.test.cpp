// What members know of one another: the leader's ticks, how often they come, and who was heard when.
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus_ticks_test {

using namespace troupe::consensus;
using consensus_testing::cluster;
using namespace std::chrono_literals;

TEST_CASE("a leader vouches for whom it hears, followers pass its word on, and no word outlives its ticks") {
  cluster c{3, 1};
  REQUIRE(c.pass_until_leader());
  REQUIRE(c.leader() == "n1");
  using names = std::vector<node_name>;
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  c.pass(500ms);
  CHECK(c.at("n1").vouched == names{n2, n3});
  CHECK(c.at("n2").vouched == names{n1, n3});
  CHECK(c.at("n3").vouched == names{n1, n2});
  c.isolate("n3");
  c.pass(300ms); // silence-noted is over, and a tick in doubt has shown it
  CHECK(c.at("n1").vouched == names{n2});
  CHECK(c.at("n2").vouched == names{n1});
  CHECK(c.at("n3").vouched == names{});
  c.heal();
  c.pass(1s);
  CHECK(c.at(c.leader()).vouched.size() == 2);
  c.crash(c.at(c.leader()));
  c.pass(350ms);
  for (auto& n : c.nodes)
    if (n.core) CHECK(n.vouched == names{});
}

TEST_CASE("an idle leader ticks once per tick, also when slots are chosen meanwhile") {
  cluster c{3, 1};
  REQUIRE(c.pass_until_leader());
  c.pass(500ms);
  c.pass(50ms); // between two ticks
  auto before = c.at("n1").ticks;
  for (int i = 0; i < 4; ++i) {
    c.propose("n1", std::to_string(i));
    c.pass(990ms); // up to just before the fifth tick after it
  }
  CHECK(c.at("n1").ticks - before == 2 * 20); // to each of two
}

TEST_CASE("voters learn at once what is chosen; a crowd of learners soon, several slots together and without ticks") {
  auto limits = options_from(conf::derive({}).value());
  cluster c{3, 1, {}, limits, limits.crowd + 1};
  REQUIRE(c.pass_until_leader());
  c.pass(1050ms); // between two ticks
  auto leader = c.leader();
  auto before = c.at(leader).ticks;
  const std::vector<std::string> all{"lost", "proof", "start"};
  for (const auto& command : all) {
    c.propose(leader, command);
    c.settle();
  }
  auto knowing = [&] { return std::ranges::count_if(c.nodes, [&](auto& n) { return c.log_of(n.name.text) == all; }); };
  CHECK(knowing() == 3);
  c.pass(limits.gather);
  CHECK(knowing() == 20);
  CHECK(c.at(leader).ticks - before == 3 * 2);
}

TEST_CASE("ticks follow one another faster while a member does not answer, until nothing is to be learned from it") {
  auto timers = conf::derive({}).value();
  cluster c{3, 1};
  REQUIRE(c.pass_until_leader());
  c.pass(1s);
  auto ticks_in = [&](duration d) {
    auto before = c.at("n1").ticks;
    c.pass(d);
    return c.at("n1").ticks - before;
  };
  CHECK(ticks_in(2s) == 2 * 10);
  c.crash(c.at("n3"));
  c.pass(timers.tick);
  CHECK(ticks_in(2s) == 2 * 40);
  c.pass(timers.lost_alone);
  CHECK(ticks_in(2s) == 2 * 10);
  c.restart(c.at("n3"));
  c.pass(1s);
  CHECK(ticks_in(2s) == 2 * 10);
}

TEST_CASE("another `tolerate` is lived by at once: a leader's ticks, and how soon it is replaced") {
  cluster c{3, 1};
  REQUIRE(c.pass_until_leader());
  c.pass(1s);
  for (auto tolerate : {20s, 1s}) {
    auto timers = conf::derive({.tolerate = tolerate}).value();
    for (auto& n : c.nodes) n.core->retime(timers);
    c.pass(timers.tick * 40); // what was waited for has passed
    auto& leads = c.at(c.leader());
    auto before = leads.ticks;
    c.pass(timers.tick * 20);
    CHECK(leads.ticks - before >= 2 * 19);
    CHECK(leads.ticks - before <= 2 * 21);
    c.crash(leads);
    c.pass(timers.election_fallback - timers.tick);
    CHECK(c.leader().empty());
    c.pass(timers.election_spread + 2 * timers.tick);
    CHECK_FALSE(c.leader().empty());
    c.restart(leads);
    c.pass(timers.tolerate);
  }
  CHECK(c.seen.violation() == "");
}

TEST_CASE("an idle leader of two voters proves that it can write with every third tick, and ticks no more for it") {
  cluster c{2, 1};
  REQUIRE(c.pass_until_leader());
  c.pass(1s);
  auto ticks = c.at("n1").ticks;
  auto slots = c.seen.newest();
  c.pass(12s);
  CHECK(c.seen.newest().since(slots) == 20);
  CHECK(c.at("n1").ticks - ticks == 60);
  std::size_t proofs = 0;
  for (int i = 0; i < 30; ++i) {
    c.wake("n1");
    auto news = c.flying<accept>("n1", "n2").size();
    proofs += news;
    if (news > 0) CHECK(c.flying<tick>("n1", "n2").size() == 1);
    c.settle();
  }
  CHECK(proofs == 10);
}

TEST_CASE("contacts: the newest word of anyone counts, and members that left are forgotten") {
  contacts k;
  node_name a{"a"}, b{"b"}, d{"d"};
  k.set_members({a, b, d});
  instant t{1h};
  CHECK(!k.last(a));
  k.ticked({{b, 3s}}, t);
  CHECK(k.last(a) == t);
  CHECK(k.last(b) == t - 3s);
  k.ticked({{b, 4s}, {d, 1s}}, t + 1s);
  CHECK(k.last(b) == t - 3s);
  CHECK(k.last(d) == t); // it was not yet silent then
  k.merge({{b, 2s}, {a, 9s}}, t + 2s);
  CHECK(k.last(b) == t);
  CHECK(k.last(a) == t + 1s);
  k.heard(b, t + 5s);
  CHECK(k.ages(t + 6s, 2s).size() == 2); // b is heard
  k.set_members({b});
  CHECK(!k.last(a));
  CHECK(k.all().size() == 1);
}

TEST_CASE("contacts: who was never heard stays so, from leader to follower to the next leader") {
  contacts leader, follower, next;
  node_name a{"a"}, d{"d"};
  instant t{1h};
  for (auto* k : {&leader, &follower, &next}) k->set_members({a, d});
  leader.heard(a, t);
  auto silent = leader.ages(t + 50ms, 150ms);
  REQUIRE(silent == std::vector<contact>{{d, never_heard}});
  for (int i = 0; i < 3; ++i) follower.ticked(silent, t + i * 50ms);
  CHECK(!follower.last(d));
  CHECK(follower.last(a) == t + 100ms);
  follower.set_members({a, d}); // what the last tick said is settled
  CHECK(!follower.last(d));
  next.merge(follower.ages(t + 1s), t + 1s);
  CHECK(!next.last(d));
  CHECK(next.last(a) == t + 100ms);
  next.heard(d, t + 2s);
  next.merge(follower.ages(t + 3s), t + 3s);
  CHECK(next.last(d) == t + 2s);
  CHECK(next.ages(t + 2s + 3 * never_heard).at(1) == contact{d, never_heard}); // no age is longer than can be said
}

} // namespace troupe::consensus_ticks_test
