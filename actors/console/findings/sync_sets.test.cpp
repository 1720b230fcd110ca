#include "actors/cluster/testing/replicated.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console::sync_set_findings_test {

struct scene : cluster::test::replicated {
  scene() { replicate(); }

  std::optional<finding> found(finding_kind kind) {
    say(command::assigned{scheduler::place_cluster(s).items}, "n2");
    const auto all = cluster_findings(s, clock);
    const auto at = std::ranges::find(all, kind, &finding::kind);
    return at == all.end() ? std::nullopt : std::optional(*at);
  }
};

TEST_CASE("without a complete replica, status names the missing node, the positions and the command") {
  scene c;
  c.fence("n1");
  c.answer("n2", 90);
  CHECK_FALSE(c.found(finding_kind::primary_unproven));
  c.answer("n3", 95, "the server has restarted");
  const auto f = c.found(finding_kind::primary_unproven).value();
  CHECK(f.nodes == std::vector{node_name{"n1"}});
  CHECK(f.cause == "n1 (last primary, offline): no position; n2: 90; n3: 95, not valid (the server has restarted)");
  CHECK(f.next_command == "troupe promote db n3 --lose-data");
  CHECK(f.way_out.starts_with("Bring db back on n1."));
  CHECK_FALSE(c.found(finding_kind::not_promoted));
  CHECK_FALSE(c.found(finding_kind::primary_undecided));
}

TEST_CASE("status names a replica that is not asked because its node is in maintenance") {
  scene c;
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "n3"});
  c.fence("n1");
  c.answer("n2", 90);
  CHECK(c.found(finding_kind::primary_unproven).value().way_out.starts_with("End the maintenance on n3"));
}

TEST_CASE("after a failed promotion, status names the command that promotes another replica") {
  scene c;
  c.fence("n1");
  c.answer("n2", 90);
  c.answer("n3", 90);
  REQUIRE(c.promote("n2") == refusal::none);
  CHECK_FALSE(c.found(finding_kind::primary_unproven));
  c.done("db", "n2", command::act_end::failed, 1);
  CHECK(c.found(finding_kind::primary_unproven).value().next_command.ends_with("--lose-data"));
}

TEST_CASE("status warns of a primary that is alone, and of a replica that does not follow") {
  scene c;
  CHECK_FALSE(c.found(finding_kind::primary_alone));
  CHECK_FALSE(c.found(finding_kind::replica_disconnected));
  c.request("n1", {"n1", "n2"});
  CHECK(c.found(finding_kind::replica_disconnected).value().node == node_name{"n3"});
  c.request("n1", {"n1"});
  CHECK(c.found(finding_kind::primary_alone).value().node == node_name{"n1"});
}

} // namespace troupe::console::sync_set_findings_test
