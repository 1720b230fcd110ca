// The promises of docs/reference/quorum.md for nodes that shut down, on all small cases.
#include "actors/cluster/testing/script.hpp"
#include "actors/supervisor/node_loss/election.hpp"

#include <doctest/doctest.h>

namespace troupe::departures_test {

using namespace supervisor;
using cluster::test::script;
using voters = std::vector<voter>;

enum class fate : std::uint8_t { stays, has_left, departs };

voter numbered(std::size_t n) {
  return {node_name{"n" + std::to_string(n)}, journal_id{n}};
}

// All nodes are configured as voters, have joined, and hold nothing.
script all_vote(std::size_t size) {
  auto config = cluster::test::three_nodes();
  config.nodes.resize(size, config.nodes.front());
  voters all;
  for (auto& n : config.nodes) {
    all.push_back(numbered(all.size() + 1));
    n.name = all.back().node;
    n.voter = true;
  }
  script c(config);
  for (const auto& v : all) {
    REQUIRE(c.join(v.node.text.c_str()) == refusal::none);
    for (const auto* resource : {"db", "redis"}) c.probe(v.node.text.c_str(), resource);
  }
  REQUIRE(c.say(command::voters_elected{all}) == refusal::none);
  return c;
}

void shut_down(script& c, const char* node) {
  REQUIRE(c.say(command::directive{.kind = command::directive_kind::standby, .subject = node}, node) == refusal::none);
}

void leave(script& c, const char* node) {
  shut_down(c, node);
  REQUIRE(c.say(command::node_left{node_name{node}, c.session(node)}, node) == refusal::none);
}

// Nodes without a vote follow the log while they are online.
void elect(script& c) {
  for (int round = 0;; ++round) {
    REQUIRE(round < 3);
    const auto present = c.s.constitution().voters;
    voters candidates;
    for (std::size_t n = 1; n <= c.s.config().value.nodes.size(); ++n)
      if (std::ranges::count(present, numbered(n)) == 0 && cluster::acting_session(c.s, numbered(n).node))
        candidates.push_back(numbered(n));
    const auto next = wanted_voters(c.s, candidates);
    if (next == present) return;
    REQUIRE(c.say(command::voters_elected{next}) == refusal::none);
  }
}

void check_fates(const std::vector<fate>& fates) {
  const auto count = [&](fate f) { return std::ranges::count(fates, f); };
  const auto size = std::ssize(fates);
  if (count(fate::departs) == 0 || count(fate::stays) == 0 || 2 * count(fate::has_left) >= size) return;
  auto c = all_vote(fates.size());
  std::vector<node_name> departing;
  for (std::size_t i = 0; i < fates.size(); ++i) {
    const auto node = numbered(i + 1).node;
    if (fates[i] == fate::has_left) leave(c, node.text.c_str());
    if (fates[i] == fate::departs) shut_down(c, departing.emplace_back(node).text.c_str());
  }
  const bool must_change = size % 2 == 0 || 2 * count(fate::stays) <= size;
  for (const auto& node : departing) CHECK(shutdown_needs_election(c.s, node) == must_change);
  elect(c);
  const auto& after = c.s.constitution().voters;
  CHECK(std::ssize(after) == std::min(size - 1 + size % 2, 2 * count(fate::stays) - 1));
  for (std::size_t i = 0; i < fates.size(); ++i)
    if (fates[i] == fate::stays) CHECK(std::ranges::count(after, numbered(i + 1)) == 1);
  for (const auto& node : departing) CHECK_FALSE(shutdown_needs_election(c.s, node));
}

TEST_CASE("the nodes that stay keep their votes and quorum, with as many voters as possible") {
  for (std::size_t size = 2, cases = 9; size <= 5; ++size, cases *= 3)
    for (std::size_t number = 0; number < cases; ++number) {
      std::vector<fate> fates;
      for (auto rest = number; fates.size() < size; rest /= 3) fates.push_back(static_cast<fate>(rest % 3));
      INFO(size, " voters, case ", number);
      check_fates(fates);
    }
}

TEST_CASE("a node that shuts down keeps its vote until its resources have stopped") {
  auto c = all_vote(2);
  c.run("db", "n1");
  shut_down(c, "n1");
  CHECK(wanted_voters(c.s, {}) == voters{numbered(1), numbered(2)});
  REQUIRE(c.stop("db", "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{numbered(1), numbered(2)});
  REQUIRE(c.done("db", "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{numbered(2)});
}

TEST_CASE("nodes that all shut down keep their votes") {
  auto c = all_vote(3);
  leave(c, "n3");
  shut_down(c, "n2");
  shut_down(c, "n1");
  CHECK(wanted_voters(c.s, {}).size() == 3);
  CHECK_FALSE(shutdown_needs_election(c.s, node_name{"n2"}));
}

TEST_CASE("a node that is to be fenced does not become the only voter") {
  auto c = all_vote(3);
  leave(c, "n3");
  REQUIRE(c.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = "n1", .boot = c.node("n1").boot}) == refusal::none);
  shut_down(c, "n2");
  CHECK(wanted_voters(c.s, {}).size() == 3);
  CHECK_FALSE(shutdown_needs_election(c.s, node_name{"n2"}));
}

TEST_CASE("the only voter passes its vote to a node that has returned") {
  auto c = all_vote(3);
  leave(c, "n3");
  REQUIRE(c.say(command::voters_elected{{numbered(1)}}) == refusal::none);
  elect(c);
  REQUIRE(c.s.constitution().voters == voters{numbered(1)}); // there is no fence device
  shut_down(c, "n1");
  CHECK(shutdown_needs_election(c.s, node_name{"n1"}));
  elect(c);
  CHECK(c.s.constitution().voters == voters{numbered(2)});
}

TEST_CASE("the standby of an earlier shutdown takes no vote from a node that has returned") {
  auto c = all_vote(3);
  leave(c, "n3");
  leave(c, "n2");
  REQUIRE(c.join("n2", 2) == refusal::none);
  for (const auto* resource : {"db", "redis"}) c.probe("n2", resource);
  CHECK(wanted_voters(c.s, {}).size() == 3);
}

TEST_CASE("three do not become one while a late off may reach the last node") {
  auto c = all_vote(3);
  leave(c, "n3");
  REQUIRE(c.say(command::late_power_off{node_name{"n1"}}, "n2") == refusal::none);
  shut_down(c, "n2");
  CHECK(wanted_voters(c.s, {}).size() == 3);
  CHECK(shutdown_needs_election(c.s, node_name{"n2"}));
  c.clock = c.node("n1").acts_from;
  REQUIRE(c.say(command::tick{}) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{numbered(1)});
}

} // namespace troupe::departures_test
