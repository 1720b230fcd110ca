#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

TEST_CASE("status: the client displays the daemon's verdict, and does not judge the lists") {
  auto s = healthy();
  const auto down = describe({.kind = finding_kind::not_promoted, .resource = resource_name{"omitted"}});
  s.health = {{{down, {}, urgency::critical}}, fencing_state::degraded};
  CHECK_FALSE(is_healthy(s));
  CHECK(shows(s, "Cluster shop: CRITICAL    Quorum: yes (3 of 3 votes)    Fencing: DEGRADED"));
  CHECK(status_json(s)["findings"][0]["resource"] == "omitted");
  CHECK(status_json(s)["fencing_state"] == "degraded");
  s.health.reset();
  CHECK(signature_of(cli::findings(s).at(0)) == "status-unavailable");
}

TEST_CASE("status: one line has the last failover") {
  auto s = healthy();
  CHECK_FALSE(shows(s, "Last failover"));
  s.last_failover = {n3, stamp{10s}, stamp{15s}, true, 2, 0};
  s.cluster->outages.emplace_back().what.began = stamp{10s};
  CHECK(shows(s, "\nLast failover: 1970-01-01 00:00:10Z, "));
  CHECK(status_json(s)["last_failover"]["duration_ms"] == 5000);
}

TEST_CASE("status: a failed call is shown while the first fence attempt is still running") {
  auto s = failing_fencing();
  auto& c = *s.cluster;
  c.attempts = {{.target = n2, .executor = n1}};
  CHECK(outline(s).starts_with("fencing-in-progress n2"));
  c.attempts[0].last_error = "kvm: no route";
  CHECK(outline(s).starts_with("fence-call-failed n2"));
  CHECK(shows(s, "Fencing: FAILING"));
  CHECK(shows(s, "a call has failed: kvm: no route"));
}

TEST_CASE("status: the answering node is not ready") {
  auto s = healthy();
  s.replica.newest_known = s.replica.chosen.next();
  CHECK(outline(s) == outline(healthy()));
  s.replica.newest_known = s.replica.newest_known.next();
  CHECK(outline(s) == "catching-up n1");
  s = healthy();
  s.cluster->halted = "unknown level";
  CHECK(outline(s) == "node-halted n1");
  s = healthy();
  s.replica = {};
  CHECK(outline(s).starts_with("journal-loading"));
  s = healthy();
  s.cluster.reset();
  CHECK(outline(s) == "status-unavailable");
}

TEST_CASE("status: the policies for quorum and fencing") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.fencing = config::fencing_policy::none;
  CHECK(signature_of(findings(s).at(0)) == "fencing-not-configured");
  c.fencing = config::fencing_policy::off;
  CHECK(signature_of(findings(s).at(0)) == "fencing-disabled");
  s.replica.leader = {};
  c.limits.tolerate = 2s;
  c.no_quorum = config::no_quorum_policy::stop;
  CHECK(find_kind(s, finding_kind::no_quorum_stop).value().time > 2s);
  auto pair = s;
  pair.cluster->fencing = config::fencing_policy::devices;
  pair.cluster->voters.resize(2);
  pair.links.clear();
  CHECK(find_kind(pair, finding_kind::no_quorum_half));
  c.no_quorum = config::no_quorum_policy::freeze;
  CHECK(find_kind(s, finding_kind::no_quorum_freeze));
}

TEST_CASE("status: requests that are not carried out yet") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.waits = {{{}, 0, n3, wait_reason::fence_ordered, "fencing of n3 was requested"}};
  CHECK(outline(s) == "fencing-requested n3");
}

TEST_CASE("status: resources that wait for probes") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.holders.erase(c.holders.begin());
  c.services[0].now = service_state::not_placed;
  blame(c.services[0], diagnosis::blocker_kind::not_placed);
  CHECK(outline(s) == "placement-pending db [db]");
  c.members[2].not_probed = 1;
  c.services[0].now = service_state::waits;
  blame(c.services[0], diagnosis::blocker_kind::node_not_ready, n3);
  CHECK(outline(s) == "probes-pending n3 < resources-delayed [db]");
}

} // namespace troupe::status_test
