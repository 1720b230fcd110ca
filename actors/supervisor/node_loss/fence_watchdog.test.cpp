// What a node's own watchdog has ended.
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

TEST_CASE("a watchdog's proof is said when it is due, and fencing goes on beside it") {
  auto c4 = four_nodes({device("ipmi")});
  c4.resources[1].accepts.insert(config::proof_kind::watchdog);
  scene c(c4);
  c.s.run("redis", "n1");
  REQUIRE(c.s.say(command::lease{node_name{"n1"}, c.s.session("n1"), c.s.s.index(), 12s}, "n1") == refusal::none);
  c.s.lose("n1");
  CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
  CHECK(c.look().empty());
  c.pass(12s);
  c.s.say(command::tick{}); // as the leader's ledger does
  c.look_and_commit();
  REQUIRE(c.proposed.size() == 1);
  CHECK(std::get<command::fence_proof>(c.proposed[0].what).kind == config::proof_kind::watchdog);
  CHECK(c.s.held("redis", "n1") == nullptr);
  CHECK(c.s.held("db", "n1") != nullptr);
  CHECK(c.look().empty());
  CHECK(c.why() == fence_wait::under_way);
}

} // namespace troupe::fence_plan_test
