#include "actors/console/waits/settled.hpp"

#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::console::settled_test {

const node_name n1{"n1"};
const resource_name db{"db"};

struct observation {
  plan_answer plan{};
  node_status status{};
};

settle_verdict assess(const settle_question& asked, const observation& seen) {
  return assess_goal(asked, seen.plan, seen.status).verdict;
}

observation running_db() {
  observation seen{.status = {.node = n1, .session = session_id{1}}};
  seen.status.replica.leader = n1;
  auto& c = seen.status.cluster.emplace();
  c.members = {{.node = n1, .here = presence::joined}};
  c.voters = {{n1, standing::votes}};
  c.holders = {{db, 0, n1, phase::running, config::role::started}};
  c.services = {{.resource = db, .wanted = config::role::started, .places = {{n1}}}};
  return seen;
}

TEST_CASE("settle: a status that looks good is not enough") {
  auto seen = running_db();
  REQUIRE(assess({}, seen).reached());
  SUBCASE("the scheduler has not run") {
    seen.plan.steps = {{.kind = step_kind::place, .resource = db}};
  }
  SUBCASE("a probe is missing") {
    seen.plan.steps = {{.kind = step_kind::look, .node = n1}};
  }
  SUBCASE("no quorum") {
    seen.status.unled = duration{};
  }
  SUBCASE("the log is behind") {
    seen.status.replica.newest_known = slot_number{9};
  }
  SUBCASE("the node is suspected") {
    seen.status.cluster->members[0].here = presence::suspected;
  }
  SUBCASE("a switchover is between two steps") {
    seen.status.cluster->operations = {{.kind = "switchover", .resource = db}};
  }
  SUBCASE("the fencing of its node was requested") {
    seen.status.cluster->directives = {{.kind = command::directive_kind::fence, .subject = "n1"}};
    CHECK(assess({.names = {"n1"}}, seen).kind == settle_result::pending);
  }
  SUBCASE("its node is being fenced") {
    seen.status.cluster->attempts = {{.target = n1}};
    CHECK(assess({.names = {"n1"}}, seen).kind == settle_result::pending);
  }
  SUBCASE("a reload is due") {
    add(seen.status.cluster->findings, {.kind = finding_kind::reload_pending, .nodes = {n1}, .resources = {db}});
  }
  CHECK(assess({}, seen).kind == settle_result::pending);
  CHECK(assess({.names = {"db"}}, seen).kind == settle_result::pending);
}

TEST_CASE("settle: an idle cluster has not necessarily done what was requested") {
  using kind = command::directive_kind;
  auto seen = running_db();
  seen.status.cluster->members[0].site = "east";
  seen.status.cluster->directives = {{kind::standby, "n1"}};
  for (const auto& d : {awaited_request{kind::standby, "n1"}, awaited_request{kind::standby, "east"},
                        awaited_request{kind::target_role, "db"},
                        awaited_request{.kind = kind::move, .subject = "db", .to = node_name{"n2"}},
                        awaited_request{.kind = kind::ban, .subject = "db", .node = n1}}) {
    const auto v = assess({.requests = {d}}, seen);
    CHECK(v.kind == settle_result::blocked);
    CHECK(v.patience == usual_patience);
  }
}

TEST_CASE("settle: a resource whose location depends on an attribute gets time for a delayed value") {
  auto seen = running_db();
  seen.status.cluster->holders.clear();
  seen.status.cluster->services = {{.resource = db, .wanted = config::role::started}};
  seen.status.cluster->services[0].now = service_state::nowhere;
  config::cluster c;
  CHECK(assess_goal({}, seen.plan, seen.status, &c).verdict.patience == usual_patience);
  c.locations.push_back({.what = "db", .node = {}, .weight = score::minus_infinity(), .where = "not pingd"});
  CHECK(assess_goal({}, seen.plan, seen.status, &c).verdict.patience == std::chrono::seconds{30});
}

TEST_CASE("settle: a slow fence device does not end the wait for the fencing of an online node") {
  auto seen = running_db();
  auto& c = *seen.status.cluster;
  c.services[0].now = service_state::waits;
  c.directives = {{command::directive_kind::fence, "n1"}};
  const settle_question fenced{.requests = {{command::directive_kind::fence, "n1"}}};
  REQUIRE(assess(fenced, seen).kind == settle_result::blocked);
  c.attempts = {{.target = n1}};
  CHECK(assess(fenced, seen).kind == settle_result::pending);
  c.attempts = {{.target = n1, .failed = true, .failures = 1}};
  CHECK(assess(fenced, seen).kind == settle_result::pending);
  c.attempts[0].failures = 6;
  CHECK(assess(fenced, seen).kind == settle_result::blocked);
}

TEST_CASE("settle: a resource counts although the lists of an answer have no room for it") {
  auto seen = running_db();
  auto& c = *seen.status.cluster;
  for (std::size_t i = 0; i < max_rows; ++i)
    c.services.insert(c.services.end() - 1,
                      {.resource = resource_name{"a" + std::to_string(i)}, .now = service_state::stopped});
  const awaited_request start{command::directive_kind::target_role, "a0", false, config::role::started};
  CHECK(assess({.requests = {start}}, seen).kind == settle_result::blocked);
  CHECK(assess({.scope = settle_scope::existing, .names = {"db", "n1"}}, seen).reached());
  CHECK(assess({.scope = settle_scope::existing, .names = {"typo"}}, seen).kind == settle_result::blocked);
}

TEST_CASE("settle: an older problem of another resource does not fail a change, and does not keep a cluster busy") {
  auto seen = running_db();
  auto& c = *seen.status.cluster;
  c.services.push_back(
      {.resource = resource_name{"web"}, .wanted = config::role::started, .now = service_state::stopped});
  settle_question asked{.names = {"db"}, .after_change = true};
  asked.before = baseline_of(asked, c).resources;
  c.services.back().now = service_state::nowhere;
  CHECK(assess(asked, seen).kind == settle_result::blocked);
  asked.before = baseline_of(asked, c).resources;
  CHECK(assess(asked, seen).reached());
  CHECK(assess({.scope = settle_scope::idle}, seen).reached());
  c.holders.front().open = config::action::stop;
  CHECK(assess({.scope = settle_scope::idle}, seen).kind == settle_result::pending);
}

TEST_CASE("settle: failed fence attempts count only while the node still has to be fenced") {
  auto seen = running_db();
  auto& c = *seen.status.cluster;
  const node_name n2{"n2"};
  c.members.push_back({.node = n2, .here = presence::lost});
  c.attempts = {{.target = n2, .failed = true, .failures = 8}};
  c.proofs = {{.node = n2}};
  const settle_question fenced{.requests = {{command::directive_kind::fence, "n2"}}};
  REQUIRE(assess(fenced, seen).kind == settle_result::blocked);
  SUBCASE("an operator confirms that it is off") {
    c.proofs.clear();
    c.members[1].here = presence::down;
    CHECK(assess(fenced, seen).reached());
  }
  SUBCASE("the request is cancelled") {
    CHECK(assess({.requests = {{command::directive_kind::fence, "n2", true}}}, seen).reached());
  }
  SUBCASE("a new request gets a new attempt") {
    seen.status.tally = updated_tally({}, c, true);
    CHECK(assess(fenced, seen).kind == settle_result::pending);
    ++c.attempts[0].failures;
    seen.status.tally = updated_tally(*seen.status.tally, c, false);
    CHECK(assess(fenced, seen).kind == settle_result::blocked);
  }
}

TEST_CASE("settle: a wait ends when the plan only repeats what has failed, although the fail counts have expired") {
  for (const bool promotion : {false, true}) {
    auto seen = running_db();
    auto& c = *seen.status.cluster;
    c.holders.clear();
    c.services[0].now = service_state::under_way;
    auto now = stamp{};
    const auto after_failure = [&](const char* failed, const char* next, bool begins = false) {
      now += std::chrono::seconds{10};
      c.failures = {{db, node_name{failed}, 1, now, 1, "", promotion ? 0U : 1U, promotion ? 1U : 0U}};
      seen.plan.steps = {{.kind = step_kind::act,
                          .resource = db,
                          .node = node_name{next},
                          .action = promotion ? step_action::promote : step_action::start}};
      auto& tally = seen.status.tally;
      tally = updated_tally(updated_tally(tally.value_or(failure_tally{}), c, begins), c, false);
      return assess({}, seen).kind;
    };
    CHECK(after_failure("n4", "n1", true) == settle_result::pending); // before the wait
    CHECK(after_failure("n1", "n1") == settle_result::pending);
    CHECK(after_failure("n2", "n1") == settle_result::pending);
    CHECK(after_failure("n3", "n4") == settle_result::pending);
    CHECK(after_failure("n4", "n1") == settle_result::blocked);
    for (const auto* node : {"n1", "n2", "n3"}) // the instances of a clone
      c.holders.push_back({db, 0, node_name{node}, phase::running, config::role::promoted});
    CHECK(after_failure("n4", "n4") == settle_result::pending);
  }
}

} // namespace troupe::console::settled_test
