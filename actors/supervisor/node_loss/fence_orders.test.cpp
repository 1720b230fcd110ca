// Fencings that an operator has ordered.
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

refusal order(scene& c, const char* name) {
  command::command said;
  said.from.at = c.s.clock;
  said.from.by = {node_name{"n2"}, "alice (1000)"};
  said.from.causes = {c.s.node(name).boot};
  said.what = command::directive{.kind = command::directive_kind::fence, .subject = name, .boot = c.s.node(name).boot};
  return apply(c.s.s, c.s.s.index().next(), said).answer.refused;
}

TEST_CASE("an ordered fencing of a healthy node goes through executors and levels until it is done") {
  scene c({device("ipmi", 1), device("pdu", 2)});
  REQUIRE(order(c, "n2") == refusal::none);
  auto ordered_at = c.s.s.index();
  CHECK(c.look_and_commit() == "n2 by n3 level 1; ");
  CHECK(c.proposed[0].from.why == reason::operator_request);
  CHECK(c.proposed[0].from.causes == std::vector{ordered_at});
  c.s.join("n3"); // the executor's session is over: nobody will report
  CHECK(c.look_and_commit() == "n2 by n1 level 1; ");
  c.fail("n2");
  CHECK(c.fail_round("n2") ==
        "n2 by n3 level 2; n2 by n3 level 1; n2 by n1 level 2; n2 by n4 level 1; n2 by n4 level 2; ");
  CHECK(c.why("n2") == fence_wait::pausing);
  c.pass(first_fence_pause);
  CHECK(c.look_and_commit().starts_with("n2 by "));
  auto by = c.s.s.find(cluster::attempt_key{node_name{"n2"}})->value.executor.text;
  REQUIRE(c.s.prove("n2", by.c_str()) == refusal::none);
  CHECK(c.look().empty());
  CHECK(c.plan.waiting().empty());
}

TEST_CASE("a new order does not wait for the pause of the attempts before it") {
  scene c;
  c.s.lose("n1");
  CHECK(c.fail_round() == "n1 by n3 level 1; n1 by n2 level 1; n1 by n4 level 1; ");
  REQUIRE(order(c, "n1") == refusal::none);
  CHECK(c.look().starts_with("n1 by "));
}

TEST_CASE("without a device an order waits, and says for what") {
  scene c(std::vector<config::fence_device>{});
  REQUIRE(order(c, "n1") == refusal::none);
  CHECK(c.look().empty());
  CHECK(c.why() == fence_wait::not_covered);
}

TEST_CASE("a last resort is used for a lost node with resources, and not for a fence test") {
  for (const bool is_lost : {false, true}) {
    auto host = device("host", 2);
    host.last_resort = true;
    scene c({device("hypervisor", 1), host});
    REQUIRE((is_lost ? c.s.lose("n1") : order(c, "n1")) == refusal::none);
    std::set<std::uint32_t> levels;
    for (int look = 0; look < 40; ++look, c.pass(30s)) {
      c.look_and_commit();
      const auto* a = c.s.s.find(cluster::attempt_key{node_name{"n1"}});
      if (a == nullptr || a->value.ended != cluster::attempt::end::open) continue;
      levels.insert(a->value.level);
      const auto executor = a->value.executor.text;
      c.s.say(command::fence_failed{node_name{"n1"}, a->value.id, "no such domain", true}, executor.c_str());
    }
    CHECK(levels == (is_lost ? std::set{1U, 2U} : std::set{1U}));
  }
}

TEST_CASE("the retries of a request leave room for actions on the online node, but not for ever") {
  scene c;
  const auto fail_without_off = [&] {
    REQUIRE(c.look_and_commit().starts_with("n1 by "));
    const auto a = c.s.s.find(cluster::attempt_key{node_name{"n1"}})->value;
    REQUIRE(c.s.say(command::fence_failed{node_name{"n1"}, a.id, "no answer", true}, a.executor.text.c_str()) ==
            refusal::none);
    CHECK(c.look().empty());
  };
  REQUIRE(order(c, "n1") == refusal::none);
  fail_without_off();
  REQUIRE(c.s.stop("db", "n1") == refusal::none);
  c.pass(5s);
  CHECK(c.look().empty());
  REQUIRE(c.s.done("db", "n1") == refusal::none);
  CHECK(c.look().empty());
  CHECK(c.plan.next_deadline() == c.now + idle_before_retry);
  c.pass(idle_before_retry);
  fail_without_off();
  REQUIRE(c.s.start("db", "n1") == refusal::none);
  CHECK(c.look().empty());
  c.pass(longest_wait_for_actions);
  CHECK(c.look().starts_with("n1 by "));
}

} // namespace troupe::fence_plan_test
