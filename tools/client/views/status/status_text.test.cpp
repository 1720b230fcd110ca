#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

// The failover line has its own tests.
static std::string without_failover(const node_status& s) {
  auto text = status_text(s);
  if (auto from = text.find("Failover: "); from != std::string::npos) text.erase(from, text.find('\n', from) + 1 - from);
  return text;
}

TEST_CASE("status: a healthy cluster") {
  CHECK(without_failover(healthy()) == R"(Cluster shop: OK    Quorum: yes (3 of 3 votes)    Fencing: OK

Nodes
  NODE  STATE   ROLE
  n1    online  voter, leader
  n2    online  voter
  n3    online  voter

Resources
  RESOURCE       RUNS ON            STATE
  db             n2                 running
  front (group)
    vip          n1                 running
    haproxy      n1                 running
  redis          n1, n2 (promoted)  2 running
)");
  CHECK(is_healthy(healthy()));
  CHECK(status_json(healthy())["pending"].empty());
}

TEST_CASE("status: problems come first") {
  CHECK(without_failover(failing_fencing()) == R"(Cluster shop: CRITICAL    Quorum: yes (2 of 3 votes)    Fencing: FAILING

Problems
  CRITICAL  Fencing of n2 failed 5 times: kvm: Unable to connect
            db, vip, haproxy, redis are blocked until n2 is fenced.
            Fix the fence device, or power n2 off and run `troupe fence n2 --confirmed-off --reason TEXT`.
            - Fencing of n2 is in progress on n1 for 3s
            - n2 is offline and unclean: no answer for 2.1s
            - Quorum at risk: 2 of 3 votes, 2 needed

Nodes
  NODE  STATE    ROLE
  n1    online   voter, leader
  n2    UNCLEAN  voter          since 1970-01-01 00:00:20Z: no answer for 2.1s
  n3    online   voter

Resources
  RESOURCE       RUNS ON  STATE
  db             -        BLOCKED (last on n2; waiting for fencing)
  front (group)
    vip          -        waiting
    haproxy      -        waiting
  redis          n1       1 running, BLOCKED (last on n2; waiting for fencing)
)");
}

TEST_CASE("status: internals are shown only with --verbose") {
  for (auto word : {"SESSION", "BOOT", "Lineage", "[fencing-failed]", "haproxy waits"}) {
    CHECK_FALSE(shows(failing_fencing(), word));
    CHECK(shows(failing_fencing(), word, {.verbose = true}));
  }
}

TEST_CASE("status: the build of each node that has told it") {
  const cli::node_builds builds{{"n1", "0.2.0 (build a)"}};
  CHECK(shows(healthy(), "0.2.0 (build a)", {.verbose = true, .builds = builds}));
  CHECK(shows(healthy(), "unknown", {.verbose = true, .builds = builds}));
  CHECK_FALSE(shows(healthy(), "BUILD", {.builds = builds}));
  auto members = cli::status_json(healthy(), {}, builds)["cluster"]["members"];
  CHECK(members[0]["build"] == "0.2.0 (build a)");
  CHECK(members[1]["build"].is_null());
}

TEST_CASE("status: states of a resource") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.holders[0] = held("db", "n2", phase::starting, action::start);
  c.services[0].now = service_state::under_way;
  CHECK(shows(s, "  starting on n2\n"));
  c.holders[0] = held("db", "n2", phase::stop_failed);
  c.holders[0].exit_code = 6;
  c.services[0].managed = false;
  CHECK(shows(s, "  STOP FAILED on n2 (exit code 6, not configured), unmanaged\n"));
  c.services[0].too_many = true;
  CHECK(shows(s, "  TOO MANY ACTIVE, STOP FAILED"));
}

TEST_CASE("status: without quorum, only the configured policy is described") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.limits.tolerate = 3s;
  c.no_quorum = config::no_quorum_policy::stop;
  CHECK_FALSE(shows(s, "without quorum"));
  s.replica.leader = {};
  CHECK(shows(s, "Quorum: NO (1 of 3 votes, 2 needed)"));
  CHECK(shows(s, "NO QUORUM: the data below may be out of date"));
  CHECK(shows(s, "stops its resources after 6s without quorum"));
  c.no_quorum = config::no_quorum_policy::freeze;
  CHECK_FALSE(shows(s, "stops its resources"));
  CHECK(shows(s, "keep running without quorum"));
}

TEST_CASE("status: missing fencing is always stated, and is not a problem") {
  auto s = healthy();
  auto& c = *s.cluster;
  for (auto each : {std::pair{config::fencing_policy::off, "FENCING IS OFF"}, {config::fencing_policy::none, "NO FENCING"}}) {
    c.fencing = each.first;
    CHECK(shows(s, each.second));
    CHECK(status_json(s)["notices"].size() == 1);
    CHECK(is_healthy(s));
  }
}

TEST_CASE("status: routine rejections are hidden unless there are many") {
  auto s = healthy();
  s.refused = {{"wrong key", 2, "10.0.0.9:1", "n3"}, {"truncated", 1, "10.0.0.2:1"}, {"unexpected", 1, "10.0.0.2:1"}};
  s.refused[1].kind = s.refused[2].kind = console::rejection_kind::stray;
  CHECK(status_text(s).ends_with("\nConnections rejected by n1\n"
                                 "  wrong key  2 times  last at 1970-01-01 00:00:00Z  from 10.0.0.9:1, as n3\n"));
  CHECK(status_json(s)["refused"].size() == 3);
  s.refused = {{.why = "unexpected", .count = 2000, .kind = console::rejection_kind::stray}};
  CHECK(shows(s, "unexpected  2000 times"));
}

TEST_CASE("status: requests and failures of removed resources name the command that clears them") {
  using enum command::directive_kind;
  auto s = healthy();
  auto& c = *s.cluster;
  c.failures = {{resource_name{"db"}, node_name{"n1"}, 3, stamp{}, 1, "no disk"},
                {resource_name{"old"}, node_name{"n1"}, 2, stamp{}, 1, "no net"}};
  c.directives = {{standby, "n3", role::stopped, {}, "root", "", {}},
                  {maintenance, "", role::stopped, {}, "root", "", {}},
                  {maintenance, "old", role::stopped, {}, "root", "", {}},
                  {target_role, "old", role::stopped, {}, "root", "too slow", {}},
                  {move, "front", role::stopped, node_name{"n2"}, "root", "", {}},
                  {move, "back", role::stopped, node_name{"n2"}, "root", "", {}}};
  auto text = status_text(s);
  CHECK(text.substr(text.find("\nOperator requests")) == R"(
Operator requests
  n3         standby          by root
  (cluster)  maintenance      by root
  old        maintenance      by root  (no longer configured; remove with `troupe maintenance off old`)
  old        target: stopped  by root  too slow (no longer configured; remove with `troupe start old --as-configured`)
  front      move to n2       by root
  back       move to n2       by root  (no longer configured; remove with `troupe unmove back`)

Failed actions
  db   n1  fail count 3  last error: exit code 1  1970-01-01 00:00:00Z  no disk
  old  n1  fail count 2  last error: exit code 1  1970-01-01 00:00:00Z  no net (no longer configured; clear with `troupe cleanup old`)
)");
  c.services.push_back(service("old", {}, service_state::removed));
  CHECK(shows(s, "clear with `troupe cleanup old`"));
  c.left_out = 1; // it may be among these
  CHECK_FALSE(shows(s, "no longer configured; "));
}

TEST_CASE("status: the remaining time of a request, and clock skew") {
  auto s = healthy();
  auto& c = *s.cluster;
  auto until = [&](std::optional<duration> left) {
    c.directives = {{command::directive_kind::standby, "n2", role::stopped, {}, "root", "disk", stamp{60s}, left}};
    auto text = status_text(s);
    auto from = text.find("disk until ") + 11;
    return text.substr(from, text.find('\n', from) - from);
  };
  CHECK(until({}) == "1970-01-01 00:01:00Z");
  CHECK(until(59s) == "1970-01-01 00:01:00Z (59s left)");
  CHECK(until(90min) == "1970-01-01 00:01:00Z (90min left)");
  CHECK(until(30h) == "1970-01-01 00:01:00Z (30h left)");
  CHECK(status_json(s)["cluster"]["directives"][0]["left_ms"] == 30 * 3'600'000);
  c.calendars = {{n2, 2h}, {n3, -24h * 365 * 56}};
  CHECK(is_healthy(s));
  CHECK(shows(s, "Clock skew: n2 is 2h ahead"));
  CHECK(find_kind(s, finding_kind::clock_skew));
  CHECK(shows(s, "Clock skew: n3 is 20440 days behind"));
}

} // namespace troupe::status_test
