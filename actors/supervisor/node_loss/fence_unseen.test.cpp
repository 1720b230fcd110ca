// An agent that can neither look for its service nor stop it, where nobody has ever seen it run.
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

static void agent_fails(scene& c, const char* resource, const char* node) {
  c.s.report(node, {command::probed{resource_name{resource}, 0, command::finding::failed, 1}});
  c.s.stop(resource, node);
  c.s.done(resource, node, command::act_end::failed, 1);
}

static void configure_web(scene& c) {
  auto next = c.s.s.config().value;
  next.resources.push_back(next.resources[0]);
  next.resources.back().name = resource_name{"web"};
  REQUIRE(c.s.operator_says(command::config_set{c.s.s.version_of(cluster::configuration_key{}), next}) ==
          refusal::none);
}

TEST_CASE("a new resource whose agent is broken has no node fenced, not after a cleanup either") {
  scene c;
  configure_web(c);
  for (const auto* node : {"n1", "n3", "n4"}) c.s.probe(node, "web");
  agent_fails(c, "web", "n2");
  CHECK(c.look().empty());
  CHECK(c.text() ==
        "web failed to stop on n2, where its probe also failed and it was never seen running. n2 is not "
        "fenced for it. Fix web, then run `troupe cleanup web` to retry the stop. Or run `troupe fence n2`");
  c.s.operator_says(command::cleanup{});
  c.s.stop("web", "n2");
  c.s.done("web", "n2", command::act_end::failed, 1);
  c.pass(1h);
  CHECK(c.look().empty());
}

TEST_CASE("a new resource that was found running and cannot be stopped is a reason to fence") {
  scene c;
  configure_web(c);
  c.s.probe("n2", "web", command::finding::started);
  c.s.stop("web", "n2");
  c.s.done("web", "n2", command::act_end::failed, 1);
  CHECK(c.look() == "n2 by n3 level 1; ");
}

TEST_CASE("after a boot, an agent that fails on one node has it fenced; one that fails on all, nobody") {
  scene c;
  for (const auto* node : {"n1", "n2", "n3", "n4"}) c.s.join(node, 2);
  agent_fails(c, "db", "n1");
  CHECK(c.look().empty()); // the others have yet to look
  SUBCASE("it works on another node") {
    c.s.probe("n2", "db");
    CHECK(c.look() == "n1 by n3 level 1; ");
  }
  SUBCASE("it works nowhere") {
    for (const auto* node : {"n2", "n3", "n4"}) agent_fails(c, "db", node);
    CHECK(c.look().empty());
  }
}

} // namespace troupe::fence_plan_test
