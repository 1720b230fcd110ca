// Random schedules in which one half of the voters goes on alone: machines lose power and return, daemons crash, links
// are cut, readings of power come late, what flies comes late. A reading says "off" only if the machine was off when it
// was asked. The observer must find nothing; without a rule of tie.hpp it must find something in the same seeds.
#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::consensus_tie_schedule_test {

using namespace troupe::consensus;
using consensus_testing::cluster;
using consensus_testing::owner;

constexpr std::size_t steps = 1500;

enum class mistake : std::uint8_t {
  none,
  everybody_stands, // also who has just booted
  old_proof,        // a reading of an earlier round counts
};

class schedule {
public:
  schedule(std::uint64_t seed, std::size_t voters, mistake made)
    : random_(seed)
    , c_(voters, seed)
    , made_(made)
    , machines_(voters) {}

  std::string run() {
    for (std::size_t i = 0; i < steps && c_.seen.violation().empty(); ++i) step();
    // All power is back, and nobody need be proved dead: they must go on together.
    c_.heal();
    for (std::size_t i = 0; i < machines_.size(); ++i)
      if (!machines_[i].on) power_on(i);
    for (auto& n : c_.nodes)
      if (!n.core) c_.restart(n);
    c_.pass(std::chrono::seconds{30});
    if (c_.seen.violation().empty() && c_.leader().empty()) c_.seen.violated("nobody leads at the end");
    return c_.seen.violation();
  }
  [[nodiscard]] std::size_t decided_alone() const { return decided_alone_; }

private:
  struct machine {
    bool on = true;
    std::uint64_t boot = 1;
  };
  struct reading { // "off"
    std::size_t by = 0;
    std::uint64_t round = 0;
    node_name whom;
  };

  static std::string join_of(const owner& n, const machine& m) { return n.name.text + " " + std::to_string(m.boot); }

  void power_off(std::size_t i) {
    machines_[i].on = false;
    if (c_.nodes[i].core) c_.crash(c_.nodes[i], random_.below(3));
  }
  void power_on(std::size_t i) {
    machines_[i] = {true, machines_[i].boot + 1};
    c_.restart(c_.nodes[i]);
  }

  // What the ledger of a node says of itself: its log has the join of this boot.
  void look_who_stands() {
    for (std::size_t i = 0; i < machines_.size(); ++i) {
      auto& n = c_.nodes[i];
      if (!n.core) continue;
      auto log = c_.log_of(n.name.text);
      bool joined = std::ranges::find(log, join_of(n, machines_[i])) != log.end();
      c_.stand(n.name.text, joined || made_ == mistake::everybody_stands);
    }
  }

  // The leader takes in who has booted, and gives him his vote back.
  void lead() {
    auto leader = c_.leader();
    if (leader.empty()) return;
    auto log = c_.log_of(leader);
    for (std::size_t i = 0; i < machines_.size(); ++i) {
      auto join = join_of(c_.nodes[i], machines_[i]);
      if (machines_[i].on && std::ranges::find(log, join) == log.end()) c_.propose(leader, join);
    }
    c_.propose(leader, std::to_string(++said_));
    if (random_.below(3) != 0) return;
    std::vector<voter> all;
    for (auto& n : c_.nodes)
      if (n.core && c_.log_of(n.name.text).size() + 3 > log.size()) all.push_back({n.name, n.journal});
    if (all.size() == c_.nodes.size()) c_.elect(leader, std::move(all));
  }

  void read_power() {
    for (std::size_t i = 0; i < machines_.size(); ++i) {
      const auto& split = c_.nodes[i].split;
      if (!c_.nodes[i].core || split.round == 0) continue;
      for (const auto& whom : split.others) {
        auto at = static_cast<std::size_t>(&c_.at(whom.text) - c_.nodes.data());
        if (machines_[at].on && random_.below(4) == 0) power_off(at); // it is shot
        if (!machines_[at].on) readings_.push_back({i, split.round, whom});
      }
    }
  }

  void answer_reading() {
    if (readings_.empty()) return;
    auto at = random_.below(readings_.size());
    auto r = readings_[at];
    auto& n = c_.nodes[r.by];
    if (!n.core || n.split.round == 0) return; // nobody asks now: an old one may still come, and must not count
    readings_.erase(readings_.begin() + static_cast<std::ptrdiff_t>(at));
    if (r.round != n.split.round && made_ != mistake::old_proof) return;
    auto before = n.led_alone;
    c_.prove_dead(n.name.text, r.whom.text);
    if (random_.below(2) == 0) c_.settle();
    if (n.led_alone == before) return;
    ++decided_alone_;
    // Whoever goes on without a machine starts its services: it may have booted since, but not have joined.
    auto log = c_.log_of(n.name.text);
    auto whom = static_cast<std::size_t>(&c_.at(r.whom.text) - c_.nodes.data());
    if (machines_[whom].on && std::ranges::find(log, join_of(c_.nodes[whom], machines_[whom])) != log.end())
      c_.seen.violated(r.whom.text + " is taken for dead, and runs");
  }

  void step() {
    auto dice = random_.below(100);
    auto i = random_.below(machines_.size());
    if (dice < 45) {
      if (c_.wire.empty()) return wake_next();
      auto f = c_.wire.begin() + static_cast<std::ptrdiff_t>(random_.below(std::min<std::size_t>(6, c_.wire.size())));
      auto what = std::move(*f);
      if (c_.is_cut(what.from, what.to) && random_.below(20) != 0) return c_.wire.erase(f), void(); // or it comes late
      c_.wire.erase(f);
      return c_.hand_over(what);
    }
    if (dice < 60) return c_.sync(c_.nodes[i]), void();
    if (dice < 68) return wake_next();
    if (dice < 74) return look_who_stands();
    if (dice < 80) return lead();
    if (dice < 84) return read_power();
    if (dice < 89) return answer_reading();
    if (dice < 91) return c_.cut(c_.nodes[i].name.text, c_.nodes[random_.below(machines_.size())].name.text);
    if (dice < 94) return c_.heal();
    if (dice < 95) return machines_[i].on ? power_off(i) : void();
    if (dice < 97) return machines_[i].on ? void() : power_on(i);
    if (dice < 98 && machines_[i].on) { // the daemon alone
      c_.crash(c_.nodes[i], random_.below(3));
      return c_.restart(c_.nodes[i]);
    }
    c_.pass(std::chrono::milliseconds{random_.below(3000)});
  }

  void wake_next() {
    auto up = [](const owner& n) { return n.core != nullptr; };
    if (std::ranges::any_of(c_.nodes, up)) c_.pass(std::chrono::milliseconds{50});
  }

  random_source random_;
  cluster c_;
  mistake made_;
  std::vector<machine> machines_;
  std::vector<reading> readings_;
  std::uint64_t said_ = 0;
  std::size_t decided_alone_ = 0;
};

std::size_t violations(std::size_t voters, std::size_t seeds, mistake made, std::size_t& alone) {
  std::size_t found = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    schedule s(seed, voters, made);
    auto why = s.run();
    alone += s.decided_alone();
    if (!why.empty() && made == mistake::none) MESSAGE("voters " << voters << ", seed " << seed << ": " << why);
    found += why.empty() ? 0 : 1;
  }
  return found;
}

TEST_CASE("a half that goes on alone loses nothing, and the other half never does the same") {
  for (std::size_t voters : {2, 4}) {
    std::size_t alone = 0;
    CHECK(violations(voters, 40, mistake::none, alone) == 0);
    CHECK(alone > 5);
  }
}

TEST_CASE("each mistake is found") {
  std::size_t alone = 0;
  CHECK(violations(2, 12, mistake::everybody_stands, alone) > 0);
  CHECK(violations(2, 40, mistake::old_proof, alone) > 0);
}

} // namespace troupe::consensus_tie_schedule_test
