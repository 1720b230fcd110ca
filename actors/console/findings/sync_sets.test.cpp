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

TEST_CASE("status says what a replica does with its data, until its instance is gone") {
  scene c;
  c.request("n1", {"n1", "n2"});
  const auto says = [&](replication::copy_state state) { c.report("n3", {replication::report{c.db, 0, state}}); };
  says({.activity = "copying", .percent = 40, .kept = {"/data.kept-7"}});
  CHECK(c.found(finding_kind::replica_rebuilding).value().what == "db on n3 is copying 40%");
  CHECK(c.found(finding_kind::data_kept).value().what == "n3 keeps earlier data of db in /data.kept-7");
  CHECK_FALSE(c.found(finding_kind::replica_disconnected));
  says({.obstacle = "the disk is full"});
  CHECK(c.found(finding_kind::replica_blocked).value().cause == "the disk is full");
  c.fence("n3");
  CHECK(c.set().copies.empty());
  c.report("n1", {replication::report{c.db, 0, replication::copy_state{.obstacle = "it has no replica"}}});
  CHECK(c.found(finding_kind::commits_blocked).value().what == "db on n1 confirms no commits: it has no replica");
}

} // namespace troupe::console::sync_set_findings_test
