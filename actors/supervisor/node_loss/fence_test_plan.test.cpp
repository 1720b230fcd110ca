// An operator's fencing of an online node: the drain, one round, and no delay for restarts.
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

using command::fence_mode;

static void request(scene& c, fence_mode mode, const char* node = "n1") {
  REQUIRE(c.s.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = node, .boot = c.s.node(node).boot, .mode = mode}) ==
          refusal::none);
}

// With its causes and without a user, as the leader sends it.
static refusal commit(scene& c, command::command what) {
  what.from.at = c.s.clock;
  what.from.level = c.s.s.constitution().level;
  return apply(c.s.s, c.s.s.index().next(), what).answer.refused;
}

// Each attempt fails. Returns their number, and leaves the next proposal in `c.proposed`.
static int fail_attempts(scene& c) {
  int count = 0;
  for (;; ++count) {
    c.proposed = c.plan.look(c.s.s, node_name{"n3"}, c.now);
    if (c.proposed.empty() || !std::holds_alternative<command::fence_attempt>(c.proposed[0].what)) return count;
    REQUIRE(commit(c, c.proposed[0]) == refusal::none);
    c.fail();
  }
}

TEST_CASE("a fence test waits until its node is drained and the resources have started elsewhere") {
  scene c;
  request(c, fence_mode::test);
  CHECK(c.look().empty());
  c.s.stop("db", "n1");
  c.s.done("db", "n1");
  CHECK(c.look().empty());
  c.s.start("db", "n2");
  c.pass(1min);
  CHECK(c.look().empty());
  CHECK(c.why() == fence_wait::draining);
  c.s.done("db", "n2");
  c.look();
  c.pass(idle_before_retry);
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("a node that has not returned after a power cut is fenced without a drain") {
  scene c;
  REQUIRE(c.s.say(command::quorum_regained{1min, 1min, true}, "n3") == refusal::none);
  request(c, fence_mode::test);
  CHECK_FALSE(cluster::is_drained_for_test(c.s.s, node_name{"n1"}));
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("the drain of a fence test is bounded, but no running stop is cut short") {
  for (const bool is_stopping : {false, true}) {
    scene c;
    request(c, fence_mode::test);
    if (is_stopping) c.s.stop("db", "n1");
    c.look();
    c.pass(cluster::fence_test_drain);
    c.look();
    c.pass(idle_before_retry);
    CHECK(c.look().empty() == is_stopping);
  }
}

TEST_CASE("only an operator's test that is not forced waits for a drain") {
  scene c;
  SUBCASE("forced") {
    request(c, fence_mode::forced_test);
  }
  SUBCASE("an agent asks during the drain") {
    request(c, fence_mode::test);
    request(c, fence_mode::until_fenced);
  }
  SUBCASE("an agent has asked before") {
    request(c, fence_mode::until_fenced);
    request(c, fence_mode::test);
  }
  SUBCASE("a stop fails") {
    request(c, fence_mode::test);
    c.s.stop("db", "n1");
    c.s.done("db", "n1", command::act_end::failed, 1);
  }
  SUBCASE("the node is lost") {
    request(c, fence_mode::test);
    c.s.lose("n1");
  }
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("a fence test ends after one round, and that end does not cancel a newer request") {
  for (const bool is_repeated : {false, true}) {
    scene c({device("ipmi", 1), device("pdu", 2)});
    request(c, fence_mode::forced_test);
    CHECK(fail_attempts(c) == 6);
    REQUIRE(c.proposed.size() == 1);
    if (is_repeated) request(c, fence_mode::forced_test);
    CHECK(commit(c, c.proposed[0]) == (is_repeated ? refusal::not_its_own : refusal::none));
    c.pass(1h);
    CHECK(c.look().empty() != is_repeated);
  }
}

TEST_CASE("a request for an offline node, or of an agent, outlasts a failed round") {
  for (const bool is_lost : {false, true}) {
    scene c;
    if (is_lost) c.s.lose("n1");
    request(c, is_lost ? fence_mode::test : fence_mode::until_fenced);
    CHECK(fail_attempts(c) == 3);
    CHECK(c.proposed.empty());
    CHECK(cluster::fencing_ordered(c.s.s, node_name{"n1"}) != nullptr);
  }
}

TEST_CASE("only the attempt of a fence test lets a resource restart on its node") {
  for (const auto mode : {fence_mode::forced_test, fence_mode::until_fenced}) {
    scene c;
    request(c, mode);
    REQUIRE(c.look_and_commit() == "n1 by n3 level 1; ");
    if (mode == fence_mode::until_fenced) {
      CHECK(c.s.stop("db", "n1") == refusal::gated);
      continue;
    }
    CHECK(c.s.stop("db", "n1") == refusal::none);
    c.s.done("db", "n1");
    c.fail();
    CHECK(c.s.start("db", "n1") == refusal::none);
    c.s.done("db", "n1");
    c.s.say(command::late_power_off{node_name{"n1"}}, "n2");
    CHECK(c.s.stop("db", "n1") == refusal::gated);
  }
}

} // namespace troupe::fence_plan_test
