#include "actors/cluster/operations/votes.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::rolling_test {

using namespace test;
using command::directive_kind, command::rolling_step;
using event = rolling_event;

// db runs on n2. The client is on n1, and updates n2 and n3.
struct updating : stage {
  log_index id{};

  explicit updating(rolling_update what = {.nodes = {n2, n3}}, const std::function<void(stage&)>& prepare = {}) {
    if (prepare) prepare(*this);
    operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = n2});
    settle();
    operator_says(command::directive{directive_kind::move, "db", true});
    id = request(std::move(what));
    advance(id);
  }

  [[nodiscard]] const rolling_update_progress& progress() const {
    return std::get<rolling_update_progress>(operation(id).step);
  }
  [[nodiscard]] const command::rolling_progress* shown() const {
    const auto* found = s.find(cluster::directive_key{directive_kind::rolling});
    return found != nullptr ? &found->value.rolling.value() : nullptr;
  }
  [[nodiscard]] std::string failure() const { return operation(id).result.value().why.kind; }

  refusal tell(event what) {
    return operator_says(command::operation_reported{id, {progress().remaining.at(0), what}});
  }
  void work() {
    for (int round = 0; round < 3; ++round) {
      advance(id);
      settle();
    }
    advance(id);
  }
  void start_command() {
    REQUIRE(tell(event::logged_in) == refusal::none);
    work();
    REQUIRE(tell(event::starting) == refusal::none);
  }
  void complete_command() {
    REQUIRE(tell(event::succeeded) == refusal::none);
    work();
    REQUIRE(tell(event::stays_up) == refusal::none);
    work();
  }
  void confirm_no_shutdown() {
    clock += 3s;
    work();
    REQUIRE(tell(event::stays_up) == refusal::none);
    work();
  }
  void cancel() { REQUIRE(operator_says(command::operation_cancelled{id, "rolling-update"}) == refusal::none); }
  // n2 is online, so only its reservation keeps n3 from leaving.
  [[nodiscard]] bool reserves_n2() const {
    const auto obstacle = cluster::can_spare(s, n3).obstacle;
    return obstacle && obstacle->kind == cause_kind::voter_reserved && obstacle->operation == id;
  }
  void shut_down(const char* name) {
    REQUIRE(say(command::node_left{node_name{name}, session(name)}, name) == refusal::none);
  }
  void resume(bool skip = false) {
    const bool allow_outage = std::get<rolling_update>(operation(id).what).allow_outage;
    id = request(
        rolling_update{.allow_outage = allow_outage, .resumes = rolling_resumption{shown()->sequence, skip, true}});
    advance(id);
  }
};

TEST_CASE("rolling update: each node is drained, reserved, patched and restored") {
  updating c;
  CHECK_FALSE(c.in_standby(n2)); // not before the client has logged in
  c.start_command();
  CHECK(c.held("db", "n2") == nullptr);
  CHECK(cluster::can_spare(c.s, n3).obstacle.value().kind == cause_kind::voter_reserved);
  CHECK(c.shown()->step == rolling_step::command);
  CHECK(cluster::decode_snapshot(cluster::encode_snapshot(c.s)).value().content() == c.s.content());
  CHECK(c.tell(event::starting) == refusal::stale_if);
  CHECK(c.say(command::operation_reported{c.id, {n2, event::succeeded}}, "n1", "bob (1001)") == refusal::not_its_own);
  c.complete_command();
  CHECK_FALSE(c.in_standby(n2));
  CHECK_FALSE(cluster::can_spare(c.s, n3).obstacle);
  c.start_command();
  c.complete_command();
  CHECK(c.operation(c.id).result.value().how == ending::succeeded);
  CHECK(c.progress().done == std::vector{n2, n3});
  CHECK(c.s.all<cluster::directive_key>().empty());
}

TEST_CASE("rolling update: the client's node comes last, and the cluster completes its reboot") {
  CHECK(updating(rolling_update{}).progress().remaining == std::vector{n2, n3, n1});
  updating c({.nodes = {n1}});
  c.start_command();
  c.shut_down("n1");
  c.join("n1", 2);
  c.work();
  CHECK(c.operation(c.id).result.value().how == ending::succeeded);
}

TEST_CASE("rolling update: after a closed connection only a graceful reboot counts") {
  updating c;
  c.start_command();
  c.tell(event::disconnected);
  std::string expected;
  SUBCASE("graceful") {
    c.shut_down("n2");
    c.join("n2", 2);
  }
  SUBCASE("crashed after a restart of the daemon") {
    c.shut_down("n2");
    c.join("n2");
    c.join("n2", 2);
    expected = name_of(cause_kind::unclean_reboot);
  }
  SUBCASE("no reboot") {
    c.confirm_no_shutdown();
    CHECK(c.reserves_n2());
    c.clock += 31min;
    expected = name_of(cause_kind::result_unknown);
  }
  c.work();
  if (expected.empty()) {
    CHECK(c.progress().done == std::vector{n2});
  } else {
    CHECK(c.failure() == expected);
    CHECK(c.shown()->step == rolling_step::drain);
  }
}

TEST_CASE("rolling update: a fenced node is not done, even if it has rejoined before the leader looks") {
  for (const auto reported : {event::succeeded, event::disconnected})
    for (const bool proof_is_late : {false, true}) {
      updating c;
      c.start_command();
      c.tell(reported);
      REQUIRE(c.operator_says(command::fence_attempt{n2, c.node("n2").boot, n1, c.session("n1"), 1}) == refusal::none);
      if (!proof_is_late) REQUIRE(c.prove("n2", "n1") == refusal::none);
      c.join("n2", 2);
      c.work();
      CHECK(c.failure() == cause_kind::node_fenced);
      CHECK(c.operation(c.id).result->needs_attention);
      CHECK(c.in_standby(n2));
      c.resume();
      CHECK(task_of(c.progress(), {}) == rolling_task::log_in); // the command is repeated
    }
}

TEST_CASE("rolling update: a failure leaves the node in standby until it is resumed or cancelled") {
  updating c;
  c.start_command();
  c.tell(event::failed);
  c.work();
  CHECK(c.reserves_n2());
  c.confirm_no_shutdown();
  const auto first = c.id;
  CHECK(c.failure() == cause_kind::command_failed);
  CHECK(c.shown()->runner.empty());
  CHECK(cluster::find_claim(c.s, {directive_kind::standby, "n2"}, {}) != nullptr);
  CHECK(c.refusal_of(rolling_update{}) == cause_kind::update_unfinished);
  CHECK(c.operation(first).result->needs_attention);
  bool stays = true;
  SUBCASE("repeated") {
    c.resume();
    c.start_command();
    c.complete_command();
    stays = false;
  }
  SUBCASE("skipped") {
    c.resume(true);
    c.work();
    stays = false;
  }
  SUBCASE("skipped after an operator's standby") {
    c.operator_says(command::directive{.subject = "n2", .note = "bad disk"});
    c.resume(true);
    c.work();
    CHECK(c.progress().done == std::vector{n2});
  }
  SUBCASE("cancelled") {
    c.operator_says(command::directive{.kind = directive_kind::rolling, .lifted = true});
    CHECK(c.shown() == nullptr);
  }
  CHECK(c.in_standby(n2) == stays);
  CHECK_FALSE(c.operation(first).result->needs_attention);
}

TEST_CASE("rolling update: only one of two clients takes a running update over") {
  updating c;
  c.start_command();
  const auto first = c.id;
  const rolling_update again{.resumes = rolling_resumption{first.value, false, true}};
  CHECK(c.refusal_of(rolling_update{.resumes = rolling_resumption{first.value}}) == cause_kind::update_unfinished);
  CHECK(c.refusal_of(again) == "");
  CHECK(c.refusal_of(again) == cause_kind::update_unfinished);
  CHECK(c.failure() == cause_kind::taken_over);
  CHECK(c.tell(event::succeeded) == refusal::no_directive);
  CHECK(c.in_standby(n2));
  CHECK(cluster::reserver_of(c.s, n2) != nullptr);
}

TEST_CASE("rolling update: without its client it stops, and returns an unpatched node to service") {
  updating c;
  c.tell(event::logged_in);
  c.work();
  REQUIRE(c.in_standby(n2));
  c.clock += 3min;
  c.work();
  CHECK(c.failure() == cause_kind::client_gone);
  CHECK_FALSE(c.in_standby(n2));
  CHECK(c.shown()->step == rolling_step::check);
}

TEST_CASE("rolling update: the command does not start once another voter has gone") {
  updating c;
  c.tell(event::logged_in);
  c.work();
  SUBCASE("lost, before the leader has looked") {
    c.lose("n3");
  }
  SUBCASE("stalled, which only the leader knows") {
    c.faults.stalled = {n3};
    c.advance(c.id);
  }
  CHECK(c.tell(event::starting) == refusal::few_voters);
}

TEST_CASE("rolling update: a resource that fails on the patched node stops it") {
  updating c;
  c.start_command();
  c.tell(event::succeeded);
  c.clock += 1s;
  c.join("n2", 2);
  c.probe("n2", "db", command::finding::failed);
  c.advance(c.id);
  CHECK(c.failure() == cause_kind::failed_after_command);
  CHECK(c.in_standby(n2));
}

TEST_CASE("rolling update: after a cancellation the node stays reserved while the command can take it offline") {
  for (const bool by_directive : {false, true}) {
    updating c;
    c.start_command();
    if (by_directive)
      REQUIRE(c.operator_says(command::directive{.kind = directive_kind::rolling, .lifted = true}) == refusal::none);
    else
      c.cancel();
    c.work();
    CHECK(c.reserves_n2());
    CHECK(c.operation(c.id).waits_for == cause{name_of(cause_kind::reserved_for_command), n2});
    CHECK(c.shown() == nullptr);
    CHECK(c.refusal_of(leave{n3}) == cause_kind::voter_reserved);
    REQUIRE(c.tell(event::succeeded) == refusal::none);
    c.work();
    CHECK(c.reserves_n2());
    c.confirm_no_shutdown();
    CHECK(c.failure() == cause_kind::cancelled);
    CHECK_FALSE(cluster::can_spare(c.s, n3).obstacle);
    CHECK(c.in_standby(n2));
    CHECK(c.progress().done.empty());
    CHECK(c.shown() == nullptr);
  }
}

TEST_CASE("rolling update: without its client a cancelled update ends by a reboot, its time limit or a confirmation") {
  updating c;
  c.start_command();
  c.cancel();
  c.cancel(); // a repetition confirms nothing
  c.operator_says(command::directive{directive_kind::standby, "n2", true});
  CHECK_FALSE(c.in_standby(n2));
  SUBCASE("reboot") {
    c.shut_down("n2");
    CHECK_FALSE(c.advance(c.id).result);
    c.join("n2", 2);
  }
  SUBCASE("time limit") {
    c.join("n2"); // only the daemon has restarted
    c.clock += 30min;
    c.advance(c.id);
    CHECK(c.reserves_n2());
    c.clock += 3min;
  }
  SUBCASE("confirmation") {
    CHECK(c.say(command::operation_reported{c.id, {n3, event::released}}, "n1", "bob (1001)") == refusal::stale_if);
    CHECK(c.say(command::operation_reported{c.id, {n2, event::released}}, "n1", "bob (1001)") == refusal::none);
  }
  CHECK(c.advance(c.id).result.value().how == ending::cancelled);
  CHECK(cluster::reserver_of(c.s, n2) == nullptr);
  CHECK_FALSE(c.in_standby(n2));
}

TEST_CASE("rolling update: a cancellation before the command ends it at once") {
  updating c;
  c.tell(event::logged_in);
  c.work();
  c.cancel();
  CHECK(c.failure() == cause_kind::cancelled);
  CHECK(c.s.all<cluster::directive_key>().empty());
}

TEST_CASE("rolling update: another update does not end the reservation of a cancelled one") {
  updating c;
  c.start_command();
  c.cancel();
  const auto second = c.request(rolling_update{.nodes = {n3}});
  c.advance(second);
  c.clock += 3s;
  CHECK(c.advance(second).result.value().why.kind == cause_kind::voter_reserved);
  CHECK(c.reserves_n2());
}

TEST_CASE("rolling update: one whose result is unknown can be resumed without a takeover") {
  updating c;
  c.start_command();
  c.tell(event::disconnected);
  c.confirm_no_shutdown();
  REQUIRE(c.shown()->runner.empty());
  c.id = c.request(rolling_update{.resumes = rolling_resumption{c.shown()->sequence}});
  CHECK(c.reserves_n2());
  c.start_command();
  c.complete_command();
  CHECK_FALSE(c.in_standby(n2));
}

void ban(stage& c, const char* resource, const node_name& node) {
  REQUIRE(c.operator_says(command::directive{.kind = directive_kind::ban, .subject = resource, .node = node}) ==
          refusal::none);
}

void fail_start_on_n2(updating& c) {
  c.clock += 1s;
  c.stop("db", "n3");
  c.done("db", "n3");
  REQUIRE(c.start("db", "n2") == refusal::none);
  c.done("db", "n2", command::act_end::failed, 1);
  c.stop("db", "n2");
  c.done("db", "n2");
}

// n2 has been patched, and the drain of n3, which runs db, has begun.
void drain_second_node(updating& c) {
  c.start_command();
  c.operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = n3});
  c.complete_command();
  REQUIRE(c.held("db", "n3") != nullptr);
  REQUIRE(c.tell(event::logged_in) == refusal::none);
  c.advance(c.id);
  REQUIRE(c.in_standby(n3));
}

TEST_CASE("rolling update: a later failure on a patched node stops it, although another node takes over") {
  updating c;
  drain_second_node(c);
  fail_start_on_n2(c);
  c.work();
  CHECK(c.failure() == cause_kind::failed_after_command);
  CHECK(c.operation(c.id).result->why.node == n2);
  CHECK_FALSE(c.in_standby(n3));
  c.resume(); // the operator has seen that failure
  c.start_command();
}

TEST_CASE("rolling update: the loss of a patched node stops it") {
  updating c;
  drain_second_node(c);
  c.clock += 1s;
  c.lose("n2");
  c.join("n2");
  c.work();
  CHECK(c.failure() == cause_kind::node_lost);
}

TEST_CASE("rolling update: an outage is allowed only for what had no other node at first, also after a resumption") {
  updating c({.nodes = {n2, n3}, .allow_outage = true}, [](stage& before) {
    ban(before, "db", n1);
    for (const auto& node : {n1, n3}) ban(before, "redis", node);
  });
  CHECK(c.progress().history.value().without_fallback == std::vector<awaited_resource>{{resource_name{"redis"}}});
  drain_second_node(c);
  fail_start_on_n2(c);
  c.work();
  CHECK(c.failure() == cause_kind::start_failed);
  c.resume();
  REQUIRE(c.tell(event::logged_in) == refusal::none);
  c.work();
  CHECK(c.operation(c.id).waits_for.value().kind == cause_kind::start_failed);
  CHECK(c.held("db", "n3") != nullptr);
}

TEST_CASE("rolling update: a resource that loses its other nodes during the update is not sacrificed") {
  updating c({.nodes = {n2, n3}, .allow_outage = true});
  c.start_command();
  c.operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = n3});
  c.complete_command();
  for (const auto& node : {n1, n2}) ban(c, "db", node);
  REQUIRE(c.tell(event::logged_in) == refusal::none);
  c.work();
  CHECK_FALSE(c.in_standby(n3));
  CHECK(c.held("db", "n3") != nullptr);
}

TEST_CASE("rolling update: a replica that has fallen behind is not promoted") {
  const auto set_score = [](stage& c, const node_name& node, int value) {
    const auto name = promotion_attribute(resource_name{"redis"});
    c.say(command::attributes{{{node, command::lifetime::reboot, name, std::to_string(value)}}}, node.text.c_str());
  };
  constexpr int earlier = 1000;
  for (const int later : {5, 990}) {
    updating c({.nodes = {n2, n3}}, [&](stage& before) {
      before.operator_says(
          command::directive{.kind = directive_kind::target_role, .subject = "redis", .role = config::role::promoted});
      set_score(before, n3, 1001);
      set_score(before, n2, earlier);
    });
    c.start_command();
    set_score(c, n2, later);
    c.complete_command();
    REQUIRE(c.tell(event::logged_in) == refusal::none);
    c.advance(c.id);
    CHECK(c.in_standby(n3) == (later != 5));
    if (later != 5) continue;
    CHECK(c.operation(c.id).waits_for.value().kind == cause_kind::replica_behind);
    set_score(c, n2, earlier);
    c.advance(c.id);
    CHECK(c.in_standby(n3));

    // It falls behind again before the primary is demoted.
    REQUIRE(c.say(command::assigned{{{resource_name{"redis"}, {{n2, 0, config::role::promoted}}}}}) == refusal::none);
    set_score(c, n2, later);
    c.advance(c.id);
    CHECK(c.failure() == cause_kind::replica_behind);
  }
}

TEST_CASE("rolling update: a node is done only when the instances that have returned to it are stable") {
  updating c({.nodes = {n2}});
  c.start_command();
  c.checks.emplace();
  c.complete_command();
  REQUIRE(c.held("redis", "n2") != nullptr);
  CHECK(c.operation(c.id).waits_for.value().kind == cause_kind::stabilizing);
  for (const auto& each : c.evaluation_of(c.id).missing_checks) {
    CHECK(each.node == n2);
    (*c.checks)[each] = {.lines = {{console::check_kind::monitor, console::check_result::passed}}};
  }
  CHECK(c.advance(c.id).result.value().how == ending::succeeded);
}

} // namespace troupe::operations::rolling_test
