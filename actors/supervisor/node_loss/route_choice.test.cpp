// What the leader knows decides which route it tries first.
#include "actors/supervisor/node_loss/fence_scene.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

namespace troupe::route_choice_test {

using namespace fence_plan_test;

void report_failing(scene& c, const char* node, const char* name) {
  command::findings_changed change{node_name{node}, c.s.session(node), command::finding_source::devices};
  change.raised.push_back(console::to_published(
      {.kind = console::finding_kind::fence_device_failing, .device = device_name{name}, .cause = "no route"}));
  REQUIRE(c.s.say(change, node) == refusal::none);
}

TEST_CASE("routes that are known to fail are tried last") {
  scene c({device("bmc"), device("pdu", 2)});
  report_failing(c, "n3", "bmc");
  report_failing(c, "n2", "pdu");
  c.s.lose("n1");
  std::string order;
  for (int attempt = 0; attempt < 6; ++attempt) {
    order += c.look_and_commit();
    c.fail();
  }
  CHECK(order == "n1 by n2 level 1; n1 by n3 level 2; n1 by n4 level 1; n1 by n4 level 2; "
                 "n1 by n3 level 1; n1 by n2 level 2; ");
  CHECK(c.look().empty());
  CHECK(c.why() == fence_wait::pausing);
}

TEST_CASE("a silent node is the last executor") {
  scene c;
  report_failing(c, "n3", "ipmi");
  c.plan.responding({node_name{"n4"}});
  c.s.lose("n1");
  CHECK(c.look() == "n1 by n4 level 1; ");
}

TEST_CASE("a node that is powering one target on does not fence another with the same device") {
  scene c;
  c.s.lose("n1");
  REQUIRE(c.look_and_commit() == "n1 by n3 level 1; ");
  const command::fence_proof proof{node_name{"n1"}, c.s.node("n1").boot, config::proof_kind::power,
                                   c.s.attempt_id("n1"), "off"};
  REQUIRE(c.s.say(proof, "n3") == refusal::none);
  c.s.lose("n2");
  CHECK(c.look() == "n2 by n4 level 1; ");
}

TEST_CASE("the winner of an even split records its proofs itself, even if it is busy or its device has failed") {
  scene c({device("bmc"), device("pdu", 2)});
  report_failing(c, "n3", "bmc");
  report_failing(c, "n3", "pdu");
  for (const auto* name : {"n1", "n2"}) {
    command::command report;
    report.from = {.at = c.s.s.now(), .why = reason::result, .by = {node_name{"n3"}}};
    report.what = command::node_lost{node_name{name}, c.s.session(name), "it was powered off"};
    REQUIRE(cluster::apply(c.s.s, c.s.s.index().next(), report).answer.refused == refusal::none);
  }
  CHECK(c.look_and_commit() == "n1 by n3 level 1; n2 by n3 level 1; ");
  c.fail("n2");
  CHECK(c.look() == "n2 by n3 level 2; ");
}

TEST_CASE("after a shared device has refused a second caller, its first caller takes the target") {
  scene c({device("pdu"), device("host", 2)});
  c.s.lose("n1");
  REQUIRE(c.look_and_commit() == "n1 by n3 level 1; ");
  c.s.lose("n2");
  REQUIRE(c.look_and_commit() == "n2 by n4 level 1; ");
  c.fail("n2");
  CHECK(c.look() == "n2 by n3 level 1; ");
}

} // namespace troupe::route_choice_test
