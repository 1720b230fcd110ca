#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations::stability_test {

using namespace test;
using console::check_result;
const resource_name db{"db"}, redis{"redis"};

// db runs on n3, and redis on all nodes. No node has answered a check.
struct checked : stage {
  static config::cluster configuration() {
    auto c = cluster::test::three_nodes();
    c.resources[0].stickiness = troupe::score{100};
    c.resources[1].clone.emplace();
    return c;
  }
  checked()
    : stage(configuration()) {
    checks.emplace();
    move_db(n3);
  }
  void move_db(const node_name& to) {
    operator_says(command::directive{.kind = command::directive_kind::move, .subject = "db", .to = to});
    settle();
    operator_says(command::directive{command::directive_kind::move, "db", true});
  }
  log_index drained_by(operations::request what) {
    const auto id = request(std::move(what));
    advance(id);
    clock += 1s;
    settle();
    advance(id);
    return id;
  }
  void answer(log_index id, check_result result) {
    for (const auto& each : evaluation_of(id).missing_checks)
      (*checks)[each] = {.lines = {{console::check_kind::monitor, result}}};
  }
  [[nodiscard]] const char* node_of_db() const { return held("db", "n1") != nullptr ? "n1" : "n2"; }
};

TEST_CASE("stability: a drained node goes only when its successors have stayed up") {
  for (const auto& what : {request{leave{n3}}, request{remove_node{n3}}}) {
    checked c;
    const auto id = c.drained_by(what);
    CHECK(c.operation(id).waits_for.value().kind == cause_kind::stabilizing);
    CHECK_FALSE(c.operation(id).shutdown);
    const auto asked = c.evaluation_of(id).missing_checks;
    CHECK(std::ranges::count(asked, check_request{node_name{c.node_of_db()}, db, console::check_task::stability}) == 1);
    CHECK(std::ranges::count(asked, redis, &check_request::resource) == 1); // one instance of a clone is enough
    c.answer(id, check_result::passed);
    CHECK(c.advance(id).shutdown);
  }
}

TEST_CASE("stability: a successor that does not stay up ends the operation") {
  checked c;
  const auto id = c.drained_by(leave{n3});
  auto expected = cause_kind::unstable;
  SUBCASE("it crashes, and is restarted") {
    c.answer(id, check_result::passed);
    c.report(c.node_of_db(), {command::monitored{db, 0, false, 7, "gone"}});
    c.settle();
  }
  SUBCASE("its start has failed, and it would not return to the drained node either") {
    c.answer(id, check_result::passed);
    c.operator_says(command::directive{
        .kind = command::directive_kind::target_role, .subject = "db", .role = config::role::stopped});
    c.settle();
    REQUIRE(c.start("db", "n1") == refusal::none);
    c.done("db", "n1", command::act_end::failed, 1);
    c.settle();
    expected = cause_kind::start_failed;
  }
  SUBCASE("it has no monitor, and its probe fails") {
    c.answer(id, check_result::failed);
  }
  SUBCASE("its node never answers") {
    for (const auto& each : c.evaluation_of(id).missing_checks) (*c.checks)[each] = {.answered = false};
    CHECK_FALSE(c.advance(id).result);
    c.clock += 10min;
    expected = cause_kind::stabilizing;
  }
  CHECK(c.advance(id).result.value().why.kind == expected);
  CHECK_FALSE(c.operation(id).shutdown);
  CHECK_FALSE(c.in_standby(n3));
}

TEST_CASE("stability: a successor that answers only at times does not prolong the wait for a vote") {
  checked c;
  const auto id = c.drained_by(leave{n3});
  c.faults.stalled = {n2};
  for (int round = 0; round < 4 && !c.operation(id).result; ++round) {
    c.checks->clear();
    if (round % 2 == 0) c.answer(id, check_result::passed);
    c.advance(id);
    c.clock += 30s;
  }
  CHECK(c.operation(id).result.value().how == ending::failed);
  CHECK_FALSE(c.in_standby(n3));
}

TEST_CASE("stability: an empty node waits for a resource only if it is its last fallback") {
  for (const bool is_last : {false, true}) {
    checked c;
    c.move_db(n1);
    if (is_last) c.operator_says(command::directive{.subject = "n2"});
    const auto asked = c.evaluation_of(c.drained_by(remove_node{n3})).missing_checks;
    CHECK(std::ranges::count(asked, db, &check_request::resource) == (is_last ? 1 : 0));
  }
}

TEST_CASE("stability: a restart stops the next instance only when the last one has stayed up") {
  checked c;
  const auto id = c.drained_by(restart{"redis"});
  const auto remaining = [&] { return std::get<restart::progress>(c.operation(id).step).remaining.size(); };
  CHECK(c.operation(id).waits_for.value().kind == cause_kind::stabilizing);
  const auto before = remaining();
  c.answer(id, check_result::passed);
  c.advance(id);
  c.settle();
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::stabilizing);
  CHECK(remaining() == before - 1);
}

} // namespace troupe::operations::stability_test
