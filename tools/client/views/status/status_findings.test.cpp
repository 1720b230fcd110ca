#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

TEST_CASE("status: each reason why a node is not yet fenced") {
  auto s = healthy();
  auto& c = *s.cluster;
  auto& p = c.proofs.emplace_back(proof_line{.node = n2, .held = {db}});
  CHECK(outline(s) == "no-fence-device n2 [db]");
  c.fencing = config::fencing_policy::off;
  CHECK(outline(s) == "fencing-pending n2 [db]");
  p.here = true;
  CHECK(outline(s) == "no-fence-device n2 [db]");
  p.devices = {device_name{"ipmi"}};
  CHECK(outline(s) == "fencing-pending n2 [db]");
  p.last_failure = "no route";
  CHECK(outline(s) == "fencing-failed n2");
  c.directives = {{.kind = directive_kind::maintenance}};
  CHECK(outline(s) == "fencing-suspended n2 [db]");
  p.obstacle = {.kind = finding_kind::power_cycle_pending, .node = n2};
  CHECK(outline(s) == "power-cycle-pending n2");
}

TEST_CASE("status: failed fencing is a problem while it is needed, and otherwise a notice for an hour") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.attempts = {{n2, n1, stamp{40s}, "no route", true, 1h - 1ms}};
  CHECK(is_healthy(s));
  CHECK(find_kind(s, finding_kind::fencing_failed_earlier).value().cause == "no route");
  c.attempts[0].age = 1h;
  CHECK(findings(s).empty());
  CHECK(status_json(s)["cluster"]["fence_attempts"][0]["failed"] == true);
  c.directives = {{.kind = directive_kind::fence, .subject = "n2"}};
  CHECK(outline(s) == "fencing-failed n2");
}

TEST_CASE("status: each way in which a node is offline") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.level = known_level;
  const std::string risk = "quorum-at-risk n3 [n3]";
  const auto when = [&](presence p) {
    c.members[2].here = p;
    return outline(s);
  };
  CHECK(when(presence::never_seen) == "node-never-seen n3 < " + risk);
  CHECK(when(presence::lost) == "node-lost n3 < " + risk);
  CHECK(when(presence::detached) == "node-restarting n3 < " + risk);
  CHECK(when(presence::down) == "node-fenced n3 < " + risk);
  c.fencing = config::fencing_policy::off;
  CHECK(when(presence::down) == "node-assumed-down n3 < " + risk);
  CHECK(when(presence::left) == "node-left n3 < " + risk);
  c.directives = {{.kind = directive_kind::standby, .subject = "n3", .owner = "n3", .note = "No space left"}};
  c.directives[0].origin.kind = command::origin_kind::node_shutdown;
  CHECK(findings(s).at(0).cause == "No space left");
  CHECK(when(presence::joined) == "node-leaving n3");
  c.directives[0].owner = "root (0)";
  c.directives[0].origin = {};
  CHECK(is_healthy(s));
  CHECK(when(presence::left) == risk);
  CHECK(find_kind(s, finding_kind::node_left_in_standby));
  c.voters[2].node = n4;
  c.members.push_back(member("n4", presence::joined));
  CHECK(is_healthy(s));
}

TEST_CASE("status: a fenced node names the stop that failed just before") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.members[2].here = presence::down;
  c.members[2].since = stamp{5s};
  c.failures = {{.resource = db, .node = n3, .note = "busy", .operation = "stop"}};
  CHECK(signature_of(findings(s).at(0)) == "node-fenced n3 [db]");
  CHECK(findings(s).at(0).cause == "busy");
  c.members[2].since = stamp{1h};
  CHECK(signature_of(findings(s).at(0)) == "node-fenced n3");
}

TEST_CASE("status: a rejection matters while an offline member retries") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.refused = {{.why = "wrong key", .count = 2, .last_who = "n3", .age = 60s}};
  CHECK(is_healthy(s));
  c.members[2].here = presence::never_seen;
  CHECK(find_kind(s, finding_kind::connection_rejected));
  s.refused[0].age = 61s;
  CHECK_FALSE(find_kind(s, finding_kind::connection_rejected));
}

TEST_CASE("status: a node that reaches no known member may be rejecting newer ones") {
  auto s = healthy();
  s.refused = {{"unknown node", 2, "10.0.0.9:1", "n4", {}, {}, console::rejection_kind::unknown_node}};
  s.replica.leader = {};
  s.unled = 30s;
  s.links = {{.peer = n3, .datagrams = true}};
  CHECK_FALSE(find_kind(s, finding_kind::newer_members_rejected));
  s.links[0].datagrams = false;
  CHECK(find_kind(s, finding_kind::newer_members_rejected));
}

TEST_CASE("status: a rejected node that was given up may be a second cluster") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.refused = {{"unknown node", 2, "10.0.0.9:1", "n4", {}, {}, console::rejection_kind::unknown_node}};
  CHECK(is_healthy(s));
  add(c.findings, {.kind = finding_kind::cluster_recovered, .nodes = {n3, n4}});
  CHECK(outline(s) == "second-cluster n4");
  c.findings[0].nodes.clear();
  CHECK(outline(s) == "second-cluster n4");
  s.refused[0].last_who = "n3";
  CHECK(is_healthy(s)); // its replacement is online
  c.members[2].here = presence::down;
  CHECK(outline(s).starts_with("second-cluster n3"));
}

TEST_CASE("status: problems of the answering node are reported once") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.session.reset();
  CHECK(outline(s) == "node-joining n1");
  s.kept_out = "a";
  s.fence_troubles = {"b"};
  s.history_trouble = "c";
  s.agents.no_commands = "d";
  const std::string all = "join-blocked n1; history-not-written n1; agent-commands-missing n1";
  CHECK(outline(s) == all);
  c.findings = {{.kind = finding_kind::history_not_written, .node = n1}};
  CHECK(outline(s) == all);
  auto json = status_json(s);
  CHECK(json["kept-out"] == "a");
  CHECK(json["fence-troubles"][0] == "b");
  CHECK(json["history-trouble"] == "c");
  CHECK(json["no_agent_commands"] == "d");
}

TEST_CASE("status: silent peers") {
  auto s = healthy();
  s.links = {{n2, false, true}, {n3, true, false}};
  CHECK(is_healthy(s));
  s.links[0].stream = false;
  CHECK(outline(s) == "node-unreachable n2");
  s.replica.leader = {};
  CHECK_FALSE(find_kind(s, finding_kind::peers_unreachable));
  s.links[1].datagrams = false;
  CHECK(find_kind(s, finding_kind::peers_unreachable));
  CHECK_FALSE(find_kind(s, finding_kind::node_unreachable));
}

TEST_CASE("status: quorum is at risk when no vote is spare") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.voters[2].as = standing::learner;
  CHECK(outline(s) == "journal-lost n3 < quorum-at-risk n3 [n3]");
  for (const auto* n : {"n4", "n5"}) {
    c.members.push_back(member(n, presence::joined));
    c.voters.push_back({node_name{n}, standing::votes});
  }
  CHECK(outline(s) == "journal-lost n3");
  c.members[4].here = presence::detached;
  CHECK(outline(s) == "journal-lost n3 < quorum-at-risk n3 [n3 n5]; node-restarting n5");
}

TEST_CASE("status: three of four voters have a spare vote if fencing works") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.level = known_level;
  c.members.push_back(member("n4", presence::down));
  c.voters.push_back({n4, standing::votes});
  CHECK(outline(s) == "node-fenced n4");
  c.members[0].unprovable = true;
  CHECK(outline(s) == "node-fenced n4 < quorum-at-risk n4 [n4]");
}

TEST_CASE("status: two voters without quorum") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.level = known_level;
  c.voters.pop_back();
  s.replica.leader = {};
  s.links = {{n2}};
  std::string expected = "quorum-needs-fencing n2 [n2]";
  SUBCASE("the other one has an empty disk") {
    s.session.reset();
    s.links[0].datagrams = true;
    c.voters[1].as = standing::learner;
    expected = "quorum-journals-lost [n2]";
  }
  SUBCASE("this one gave up its vote") {
    c.voters.erase(c.voters.begin());
    expected = "quorum-needs-peer [n2]";
  }
  SUBCASE("the other daemon hangs") {
    s.links[0].stream = true;
  }
  SUBCASE("of two silent voters, one is already fenced") {
    c.voters.insert(c.voters.end(), {{n3, standing::votes}, {n4, standing::votes}});
    s.links = {{n3}, {n4}};
    s.unproved = {n4};
    expected = "quorum-needs-fencing n4 [n4]";
  }
  SUBCASE("the witness is back without a vote") {
    c.members[2].witness = true;
    c.members[2].here = presence::lost;
    CHECK(find_kind(s, finding_kind::witness_lost));
    s.links.push_back({n3, true});
    CHECK(find_kind(s, finding_kind::witness_without_vote));
  }
  SUBCASE("this daemon restarted without a reboot") {
    s.session.reset();
    s.unproved = {n2};
  }
  CHECK(signature_of(findings(s).at(0)) == expected);
}

TEST_CASE("status: findings of an unknown kind keep their text and severity") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.findings = {{.how = severity::remark, .what = "a"}};
  CHECK(is_healthy(s));
  c.findings = {{.what = "b"}, {.how = severity::danger, .what = "c", .way_out = "d"}};
  auto json = status_json(s);
  CHECK(json["notices"].dump() == R"(["a"])");
  CHECK(json["pending"].dump() == R"(["c. d","b"])");
  CHECK(json["findings"][0]["kind"] == "other");
  CHECK(json["findings"][2]["severity"] == "remark");
  CHECK(json["findings"][2]["way_out"] == nullptr);
}

} // namespace troupe::status_test
