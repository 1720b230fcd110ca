// Whose turn it is to shoot in an even split, and how long a turn is.
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/fencing/precedence.hpp"
#include "actors/fencing/slowest_off.hpp"
#include "actors/fencing/turn_schedule.hpp"

#include <doctest/doctest.h>

namespace troupe::turns_test {

using namespace fencing;
using namespace std::chrono_literals;

static const node_name n1{"n1"}, n2{"n2"};
constexpr duration device_timeout = 40s;
constexpr duration unmeasured = device_timeout + longest_start_window, measured = untried_off + longest_start_window;

static void assign(cluster::test::script& s, const char* resource, const node_name& node) {
  REQUIRE(s.say(command::assigned{{{resource_name{resource}, {{node}}}}}) == refusal::none);
}

// As the fencing actor and `troupe attribute set` write it.
static void write_off(cluster::test::script& s, command::attributes what, reason why) {
  command::command c;
  c.from.at = s.clock;
  c.from.level = s.s.constitution().level;
  c.from.by.node = n1;
  c.from.why = why;
  c.what = std::move(what);
  REQUIRE(cluster::apply(s.s, s.s.index().next(), c).answer.refused == refusal::none);
}

static void measure(cluster::test::script& s, const node_name& node, duration took) {
  write_off(s, note_of_off(s.s, node, took).value(), reason::result);
}

TEST_CASE("where more runs is first, and who may be behind comes after both") {
  cluster::test::script s;
  s.assemble();
  auto turns = [&](bool behind) {
    return std::pair(turn_to_shoot(s.s, {n1}, {n2}, behind), turn_to_shoot(s.s, {n2}, {n1}, behind));
  };
  CHECK(turns(false) == std::pair(0, 1));
  assign(s, "db", n2);
  s.run("db", "n2");
  CHECK(turns(false) == std::pair(1, 0));
  CHECK(turns(true) == std::pair(2, 3));
}

static node_name first_to_fence(const cluster::test::script& s) {
  const auto turn = turn_to_shoot(s.s, {n1}, {n2}, false);
  REQUIRE(turn_to_shoot(s.s, {n2}, {n1}, false) == 1 - turn);
  return turn == 0 ? n1 : n2;
}

static void request(cluster::test::script& s, command::directive_kind kind, const std::string& subject) {
  REQUIRE(s.operator_says(command::directive{.kind = kind, .subject = subject}) == refusal::none);
}

TEST_CASE("an instance that has to leave its node counts for its successor") {
  cluster::test::script s;
  s.assemble();
  assign(s, "db", n1);
  s.run("db", "n1");
  assign(s, "db", n2);
  CHECK(first_to_fence(s) == n2);
}

TEST_CASE("a node in standby is second, unless it has a resource in maintenance") {
  cluster::test::script s;
  s.assemble();
  s.run("db", "n1");
  request(s, command::directive_kind::standby, "n1");
  CHECK(first_to_fence(s) == n2);
  request(s, command::directive_kind::maintenance, "db");
  CHECK(first_to_fence(s) == n1);
}

static cluster::test::script two_voters(const std::string& agent = "fence_ipmilan") {
  auto c = cluster::test::three_nodes();
  c.nodes[2].light = true;
  c.nodes[0].voter = c.nodes[1].voter = true;
  c.devices = {cluster::test::power_switch()};
  c.devices[0].agent = agent;
  c.devices[0].timeout = c.devices[0].budget = device_timeout;
  cluster::test::script s(c);
  s.assemble();
  return s;
}

TEST_CASE("a turn has room for all offs that one device has to make") {
  CHECK(offs_in_a_row(two_voters().s) == 1);
  auto of_four = [](const std::vector<std::vector<node_name>>& targets) {
    auto c = cluster::test::three_nodes();
    c.nodes.push_back(c.nodes.back());
    c.nodes.back().name = node_name{"n4"};
    for (auto& n : c.nodes) n.voter = true;
    c.devices.clear();
    for (const auto& each : targets) {
      c.devices.push_back(cluster::test::power_switch());
      c.devices.back().name.text += each.front().text;
      c.devices.back().targets = each;
    }
    cluster::test::script s(c);
    cluster::transaction t(s.s, s.s.index().next(), s.s.now(), {});
    t.update(cluster::charter_key{}, [&](cluster::charter& all) {
      all.voters.clear();
      for (const auto& n : c.nodes) all.voters.push_back({n.name, journal_id{all.voters.size() + 1}});
    });
    t.commit();
    return offs_in_a_row(s.s);
  };
  const node_name n3{"n3"}, n4{"n4"};
  CHECK(of_four({{n1}, {n2}, {n3}, {n4}}) == 1);
  CHECK(of_four({{n1, n2, n3, n4}}) == 2);
}

TEST_CASE("the slowest off of all voters is remembered") {
  auto s = two_voters();
  CHECK(slowest_off(s.s) == unmeasured);
  CHECK_FALSE(note_of_off(s.s, node_name{"n3"}, 1min));
  measure(s, n1, 300ms);
  CHECK(slowest_off(s.s) == unmeasured); // n2 may have another board
  measure(s, n2, 300ms);
  CHECK(slowest_off(s.s) == measured); // and so may another level
  measure(s, n1, 61500ms);
  CHECK_FALSE(note_of_off(s.s, n1, 62s));
  measure(s, n2, 5s);
  CHECK(slowest_off(s.s) == 62s + longest_start_window);
  measure(s, n2, 1h);
  CHECK(slowest_off(s.s) == max_slowest_off);
}

TEST_CASE("only an operator can shorten a turn, also to the measured time") {
  auto s = two_voters();
  for (const auto& node : {n1, n2}) {
    measure(s, node, 2s);
    CHECK(slowest_off(s.s) >= measured);
    write_off(s, {{{node, command::lifetime::forever, std::string(slowest_off_attribute), "2s"}}},
              reason::operator_request);
  }
  CHECK(slowest_off(s.s) == 2s);
  CHECK_FALSE(note_of_off(s.s, n1, 1s));
  measure(s, n1, 3s); // the operator was wrong
  CHECK(slowest_off(s.s) == measured);
}

TEST_CASE("a quick off of a node that was lost says nothing of its device") {
  auto s = two_voters();
  s.lose("n1");
  CHECK_FALSE(note_of_off(s.s, n1, 1s));
  CHECK(note_of_off(s.s, n1, unmeasured + 1s));
}

TEST_CASE("nobody waits longer for SBD, and three voters note nothing") {
  CHECK(slowest_off(two_voters("sbd").s) == 0s);
  cluster::test::script three;
  three.assemble();
  CHECK_FALSE(note_of_off(three.s, n1, 1min));
}

static cluster::test::script with_delay() {
  auto c = two_voters().s.config().value;
  c.devices[0].params = {{"delay", "10"}, {"power_wait", "2"}};
  c.devices[0].plugs[n2] = "3,4";
  cluster::test::script s(c);
  s.assemble();
  return s;
}

TEST_CASE("a turn includes the waits of each call of the agent") {
  auto s = with_delay();
  CHECK(slowest_off(s.s) == unmeasured + 24s);
  measure(s, n1, 4s);
  measure(s, n2, 14s);
  CHECK(slowest_off(s.s) == 38s + longest_start_window);
  CHECK(unmeasured_voters(s.s).empty());
}

TEST_CASE("each voter of a pair is unmeasured until it has been powered off") {
  auto s = two_voters();
  CHECK(unmeasured_voters(s.s) == std::vector{n1, n2});
  measure(s, n1, 1s);
  CHECK(unmeasured_voters(s.s) == std::vector{n2});
  CHECK(unmeasured_voters(two_voters("sbd").s).empty());
}

} // namespace troupe::turns_test
