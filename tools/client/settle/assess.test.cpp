#include "tools/client/settle/assess.hpp"

#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::settle::assess_test {

const node_name n1{"n1"};
const resource_name db{"db"};

observation running_db() {
  observation seen{.status = {.node = n1, .session = session_id{1}}};
  seen.status.replica.leader = n1;
  auto& c = seen.status.cluster.emplace();
  c.members = {{.node = n1, .here = console::presence::joined}};
  c.voters = {{n1, console::standing::votes}};
  c.holders = {{db, 0, n1, console::phase::running, config::role::started}};
  c.services = {{.resource = db, .wanted = config::role::started, .places = {{n1}}}};
  return seen;
}

TEST_CASE("settle: a status that looks good is not enough") {
  auto seen = running_db();
  REQUIRE(assess({}, seen, {}).reached());
  SUBCASE("the scheduler has not run") {
    seen.plan.steps = {{.kind = console::step_kind::place, .resource = db}};
  }
  SUBCASE("a probe is missing") {
    seen.plan.steps = {{.kind = console::step_kind::look, .node = n1}};
  }
  SUBCASE("no quorum") {
    seen.status.unled = duration{};
  }
  SUBCASE("the log is behind") {
    seen.status.replica.newest_known = slot_number{9};
  }
  SUBCASE("the node is suspected") {
    seen.status.cluster->members[0].here = console::presence::suspected;
  }
  SUBCASE("a reload is due") {
    console::add(seen.status.cluster->findings,
                 {.kind = console::finding_kind::reload_pending, .nodes = {n1}, .resources = {db}});
  }
  CHECK(assess({}, seen, {}).kind == result_kind::pending);
  CHECK(assess({.names = {"db"}}, seen, {}).kind == result_kind::pending);
}

TEST_CASE("settle: an idle cluster has not necessarily done what was requested") {
  using kind = command::directive_kind;
  auto seen = running_db();
  seen.status.cluster->members[0].site = "east";
  seen.status.cluster->directives = {{kind::standby, "n1"}};
  for (const auto& d : {command::directive{kind::standby, "n1"}, command::directive{kind::standby, "east"},
                        command::directive{kind::target_role, "db"},
                        command::directive{.kind = kind::move, .subject = "db", .to = node_name{"n2"}},
                        command::directive{.kind = kind::ban, .subject = "db", .node = n1}}) {
    const auto v = assess({.requests = {d}}, seen, {});
    CHECK(v.kind == result_kind::blocked);
    CHECK(v.patience == usual_patience);
  }
}

} // namespace troupe::cli::settle::assess_test
