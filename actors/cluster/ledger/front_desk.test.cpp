#include "actors/cluster/ledger/front_desk.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::front_desk_test {

using namespace std::chrono_literals;

const node_name n1{"n1"}, n2{"n2"};
const instant start{1h};

command::command standby(const char* node) {
  return {{}, command::directive{.kind = command::directive_kind::standby, .subject = node}};
}
std::string subject(const front_desk::delivery& d) { return std::get<command::directive>(d.what.what).subject; }

TEST_CASE("a command waits for a leader, goes to it once, and again when no outcome comes") {
  front_desk desk{100ms};
  auto t = desk.submit("a", standby("x"), client_id{7});
  REQUIRE(t);
  CHECK(desk.due(start).empty());
  CHECK_FALSE(desk.next_deadline());
  desk.leader_is(n1);
  auto first = desk.due(start);
  REQUIRE(first.size() == 1);
  CHECK(first[0].to == n1);
  CHECK(first[0].what.from.client == client_id{7});
  CHECK(first[0].what.from.sequence == 1);
  CHECK(desk.next_deadline() == start + 100ms);
  CHECK(desk.due(start + 99ms).empty());
  auto again = desk.due(start + 100ms);
  REQUIRE(again.size() == 1);
  CHECK(again[0].what == first[0].what); // the same number: answered, not repeated
  CHECK(desk.answered(client_id{7}, 1) == t);
  CHECK_FALSE(desk.answered(client_id{7}, 1)); // exactly once
  CHECK(desk.due(start + 1h).empty());
}

TEST_CASE("what has no outcome is brought ever more rarely, and at once when it may be lost") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  desk.submit("a", standby("x"), client_id{7});
  std::vector<duration> at;
  for (auto now = start; now < start + 4s; now = *desk.next_deadline())
    if (!desk.due(now).empty()) at.push_back(now - start);
  CHECK(at == std::vector<duration>{0ms, 100ms, 300ms, 700ms, 1500ms, 2300ms, 3100ms, 3900ms});
  auto now = start + 4s;
  desk.stream_lost(n2); // another's
  CHECK(desk.due(now).empty());
  desk.stream_lost(n1);
  CHECK(desk.due(now).size() == 1);
  CHECK(desk.next_deadline() == now + 100ms);
}

TEST_CASE("one lane is one after the other, two lanes are side by side") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  desk.submit("a", standby("1"), client_id{7});
  desk.submit("a", standby("2"), client_id{8});
  desk.submit("b", standby("3"), client_id{9});
  auto now = desk.due(start);
  REQUIRE(now.size() == 2);
  CHECK(subject(now[0]) == "1");
  CHECK(subject(now[1]) == "3");
  desk.answered(client_id{7}, 1);
  now = desk.due(start);
  REQUIRE(now.size() == 1);
  CHECK(subject(now[0]) == "2");
  CHECK(now[0].what.from.client == client_id{7}); // the lane's, not the second fresh one
  CHECK(now[0].what.from.sequence == 2);
}

TEST_CASE("a new leader is told at once what is in flight") {
  front_desk desk{10s};
  desk.leader_is(n1);
  desk.submit("a", standby("1"), client_id{7});
  desk.due(start);
  desk.leader_is(n1); // no news
  CHECK(desk.due(start + 1ms).empty());
  desk.leader_is(node_name{});
  CHECK(desk.due(start + 1ms).empty());
  desk.leader_is(n2);
  auto now = desk.due(start + 2ms);
  REQUIRE(now.size() == 1);
  CHECK(now[0].to == n2);
  CHECK(now[0].what.from.sequence == 1);
}

TEST_CASE("limits: lanes, and what waits in one") {
  front_desk desk{100ms};
  for (std::size_t i = 0; i < front_desk::max_waiting; ++i) CHECK(desk.submit("a", standby("x"), client_id{7}));
  CHECK_FALSE(desk.submit("a", standby("x"), client_id{7}));
  for (std::size_t i = 1; i < front_desk::max_lanes; ++i)
    CHECK(desk.submit("lane" + std::to_string(i), standby("x"), client_id{100 + i}));
  CHECK_FALSE(desk.submit("one more", standby("x"), client_id{9999}));
  desk.leader_is(n1);
  desk.due(start);
  desk.answered(client_id{101}, 1); // all in that lane: it ends, and makes room
  CHECK(desk.submit("one more", standby("x"), client_id{9999}));
}

std::vector<ticket> tickets(const std::vector<front_desk::given_up>& all) {
  std::vector<ticket> out;
  for (auto& each : all) out.push_back(each.number);
  return out;
}

TEST_CASE("a closed lane drops everything, also what was sent: its caller has gone") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  auto sent = desk.submit("a", standby("1"), client_id{7});
  desk.due(start);
  auto waits = desk.submit("a", standby("2"), client_id{7});
  auto dropped = desk.close("a");
  CHECK(tickets(dropped) == std::vector{*sent, *waits});
  CHECK(dropped[0].was_sent);
  CHECK_FALSE(dropped[1].was_sent);
  CHECK(desk.waiting() == 0);
  CHECK(desk.due(start + 1h).empty());
  CHECK_FALSE(desk.answered(client_id{7}, 1)); // decided all the same: nobody is told
  CHECK(desk.close("a").empty());
}

TEST_CASE("an order that found no leader is void when its time is over") {
  front_desk desk{100ms};
  auto late = desk.submit("a", standby("1"), client_id{7}, start + 2s);
  auto patient = desk.submit("b", standby("2"), client_id{8}, start + 60s);
  desk.submit("node", standby("3"), client_id{9}); // the node's own: it has no end
  CHECK(desk.next_deadline() == start + 2s);
  CHECK(desk.expire(start + 1999ms).empty());
  CHECK(tickets(desk.expire(start + 2s)) == std::vector{*late});
  CHECK(desk.next_deadline() == start + 60s);
  desk.leader_is(n1);
  auto now = desk.due(start + 59s);
  REQUIRE(now.size() == 2);
  CHECK(subject(now[0]) == "2");
  CHECK(now[0].what.from.patience == 1s);
  CHECK(now[1].what.from.patience == 0s);
  auto over = desk.expire(start + 60s);
  CHECK(tickets(over) == std::vector{*patient});
  CHECK(over[0].was_sent);
  CHECK(desk.waiting() == 1);
}

TEST_CASE("what follows a void order in its lane has the next number, so that no late copy counts after it") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  desk.submit("a", standby("1"), client_id{7}, start + 1s);
  desk.submit("a", standby("2"), client_id{7}, start + 9s);
  CHECK(desk.due(start)[0].what.from.sequence == 1);
  CHECK(desk.expire(start + 1s).size() == 1);
  auto now = desk.due(start + 1s);
  REQUIRE(now.size() == 1);
  CHECK(subject(now[0]) == "2");
  CHECK(now[0].what.from.sequence == 2);
}

TEST_CASE("what waits behind a sent order and is void was never sent") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  desk.submit("a", standby("1"), client_id{7}, start + 9s);
  desk.submit("a", standby("2"), client_id{7}, start + 1s);
  CHECK(desk.due(start).size() == 1);
  auto over = desk.expire(start + 1s);
  REQUIRE(over.size() == 1);
  CHECK_FALSE(over[0].was_sent);
}

TEST_CASE("a proof brings operators' orders again at once, and nothing else") {
  front_desk desk{10s};
  desk.leader_is(n1);
  auto order = standby("1");
  order.from.by.user = "alice (1000)";
  desk.submit("a", order, client_id{7});
  desk.submit("node", standby("2"), client_id{8});
  CHECK(desk.due(start).size() == 2);
  desk.proof_read();
  auto again = desk.due(start + 1ms);
  REQUIRE(again.size() == 1);
  CHECK(subject(again[0]) == "1");
}

TEST_CASE("however many proofs follow one another, an order is not brought for each") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  auto order = standby("1");
  order.from.by.user = "alice (1000)";
  desk.submit("a", order, client_id{7});
  std::vector<duration> at;
  for (auto now = start; now < start + 400ms; now += 1ms) {
    desk.proof_read();
    if (!desk.due(now).empty()) at.push_back(now - start);
  }
  CHECK(at == std::vector<duration>{0ms, 1ms, 14ms, 39ms, 89ms, 139ms, 189ms, 239ms, 289ms, 339ms, 389ms});
}

TEST_CASE("a proof that follows another too soon delays the request, but is not forgotten") {
  front_desk desk{8s};
  desk.leader_is(n1);
  auto order = standby("1");
  order.from.by.user = "alice (1000)";
  desk.submit("a", order, client_id{7});
  REQUIRE(desk.due(start).size() == 1);
  desk.proof_read(); // of another request
  REQUIRE(desk.due(start).size() == 1);
  desk.proof_read();
  CHECK(desk.due(start + 1ms).empty());
  CHECK(desk.next_deadline() == start + 1s);
  CHECK(desk.due(start + 1s).size() == 1);
  CHECK(desk.next_deadline() == start + 33s);
}

command::command order_of_root(const char* node) {
  auto c = standby(node);
  c.from.by.user = "root";
  return c;
}
const front_desk::naming by_subject = [](const command::body& what) {
  return "standby " + std::get<command::directive>(what).subject;
};

TEST_CASE("the word that an order has lapsed takes its place and its number, and waits as long as it takes") {
  front_desk desk{100ms};
  desk.leader_is(n1);
  desk.submit("a", order_of_root("x"), client_id{7}, start + 50ms);
  desk.submit("a", order_of_root("y"), client_id{7}, start + 1h);
  desk.submit("a", standby("of the node itself"), client_id{7});
  REQUIRE(desk.due(start).size() == 1);
  CHECK(desk.expire(start + 50ms, by_subject).size() == 1);
  auto word = desk.due(start + 50ms);
  REQUIRE(word.size() == 1);
  CHECK(word[0].what.what == command::body{command::denied{"standby x", true}});
  CHECK((word[0].what.from.sequence == 1 && word[0].what.from.by.user == "root"));
  CHECK(desk.close("a", by_subject).size() == 2);
  CHECK(desk.expire(start + 2h, by_subject).empty());
  CHECK(desk.answered(client_id{7}, 1));
  word = desk.due(start + 2h);
  REQUIRE(word.size() == 1);
  CHECK(word[0].what.what == command::body{command::denied{"standby y", true}});
  CHECK(desk.answered(client_id{7}, 2));
  CHECK(desk.waiting() == 0);
}

TEST_CASE("a script that gives orders in vain for hours leaves lanes to the node") {
  front_desk desk{100ms};
  for (std::uint64_t i = 1; i <= 2 * front_desk::max_lanes; ++i) {
    REQUIRE(desk.submit(std::to_string(i), order_of_root("x"), client_id{i}));
    CHECK(desk.close(std::to_string(i), by_subject).size() == 1);
  }
  CHECK(desk.waiting() == front_desk::max_lapsed);
}

} // namespace troupe::cluster::front_desk_test
