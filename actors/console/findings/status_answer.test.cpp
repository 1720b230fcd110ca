#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/findings/testing.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::status_answer_test {

using namespace troupe::console;
using console::test::blame;
using diagnosis::blocker_kind;

const node_name n1{"n1"};

// All run on n1.
node_status with_resources(std::size_t count) {
  cluster_status c;
  c.fencing = config::fencing_policy::devices;
  c.members = {{.node = n1, .here = presence::joined}};
  c.voters = {{n1, standing::votes}};
  for (std::size_t i = 0; i < count; ++i) {
    const resource_name name{fmt::format("r{:05}", i)};
    c.services.push_back({.resource = name, .wanted = config::role::started, .places = {{n1}}});
    c.holders.push_back({name, 0, n1, phase::running, config::role::started});
  }
  return {.node = n1, .session = session_id{1}, .cluster = c, .replica = {part::leader, n1}};
}

TEST_CASE("health: a large healthy cluster is healthy, although its lists are cut") {
  const auto told = status_answer(with_resources(config::max_resources));
  CHECK(told.health->problems.empty());
  CHECK(told.cluster->findings.empty());
  CHECK(told.cluster->services.size() == max_rows);
  CHECK(told.cluster->left_out == 2 * (config::max_resources - max_rows));
}

TEST_CASE("health: an outage beyond the row limit is a problem, and its rows are kept") {
  auto whole = with_resources(max_rows + 100);
  auto& last = whole.cluster->services.back();
  last.now = service_state::nowhere;
  last.places.clear();
  blame(last, blocker_kind::no_node);
  whole.cluster->holders.pop_back();
  const auto told = status_answer(whole);
  REQUIRE(told.health->problems.size() == 1);
  CHECK(signature_of(told.health->problems[0].cause) == "no-eligible-node r04195 [r04195]");
  CHECK(told.cluster->services.back() == last);
}

TEST_CASE("health: the worst problem keeps its rows among thousands of lesser ones") {
  auto whole = with_resources(config::max_resources);
  auto& c = *whole.cluster;
  for (auto& line : c.services) {
    line.now = service_state::due;
    c.failures.push_back({.resource = line.resource, .node = n1, .count = 1});
    add(c.findings, {.kind = finding_kind::action_scheduled, .resource = line.resource});
  }
  add(c.findings, {.kind = finding_kind::start_failed, .node = n1, .resource = c.services.back().resource});
  const auto told = status_answer(whole);
  CHECK(signature_of(told.health->problems.at(0).cause) == "start-failed n1 r19999");
  CHECK(told.health->problems.size() == 1 + max_problems_of_a_kind + 1);
  CHECK(told.cluster->failures.back() == c.failures.back());
  CHECK(told.cluster->services.back() == c.services.back());
  CHECK(decode_answer(encode(told)));
}

TEST_CASE("health: a finding beyond the limit of its list is judged") {
  auto whole = with_resources(1);
  for (std::size_t i = 0; i < 2 * max_findings; ++i)
    add(whole.cluster->findings, {.kind = finding_kind::unit_enabled, .node = n1});
  add(whole.cluster->findings, {.kind = finding_kind::evacuation_pending, .node = n1});
  const auto told = status_answer(whole);
  CHECK(told.health->problems.at(0).label == urgency::critical);
  CHECK(told.cluster->findings.size() == max_findings);
}

TEST_CASE("health: a wanted instance that does not run is a problem, even without a known cause") {
  auto whole = with_resources(3);
  whole.cluster->services[0].now = service_state::left_alone;
  for (const auto i : {0U, 2U}) blame(whole.cluster->services[i], blocker_kind::not_running);
  whole.cluster->holders.pop_back();
  const auto told = status_answer(whole);
  REQUIRE(told.health->problems.size() == 1);
  CHECK(signature_of(told.health->problems[0].cause) == "resource-not-running r00000 [r00000 r00002]");
}

TEST_CASE("status: a member is not listed as an unknown node") {
  for (const std::string who : {"n1", "stranger"}) {
    local_status local;
    local.status.refused = {{.why = "unknown node", .count = 1, .last_who = who, .kind = rejection_kind::unknown_node}};
    auto c = with_resources(1).cluster;
    c->members[0].configured = true;
    CHECK(joined_status(local, c).refused.empty() == (who == "n1"));
  }
}

} // namespace troupe::status_answer_test
