#include "actors/history/describe.hpp"

#include "actors/history/log_entry.hpp"

#include <doctest/doctest.h>

namespace troupe::describe_test {

using namespace troupe::history;
using namespace troupe::console;
using namespace troupe::command;

TEST_CASE("a migration is not told as a stop") {
  node_name n1{"n1"}, n2{"n2"};
  resource_name vm{"vm"};
  CHECK(describe(act{{vm, 0, n1}, config::action::stop, {}, {}, n2}) == "beginning live migration of vm from n1 to n2");
  CHECK(describe(act{{vm, 0, n1}, config::action::stop}) == "stopping vm on n1");
}

TEST_CASE("what a command says, in one line") {
  node_name n1{"n1"}, n2{"n2"};
  resource_name vip{"vip"};
  CHECK(describe(node_lost{n1, {}, "silent for 2s"}) == "n1 is lost: silent for 2s");
  CHECK(describe(directive{.subject = "n2", .note = "disk"}) == "standby requested for n2: disk");
  CHECK(describe(directive{.subject = "n2", .lifted = true}) == "standby ended for n2");
  CHECK(describe(directive{.kind = directive_kind::maintenance}) == "maintenance on for the whole cluster");
  CHECK(describe(directive{.kind = directive_kind::target_role, .subject = "vip"}) == "target role of vip set to stopped");
  CHECK(describe(troupe::command::cleanup{vip, n1}) == "cleanup of vip on n1");
  CHECK(describe(assigned{{{vip, {{n1}}}, {resource_name{"db"}, {}}}}) ==
        "vip assigned to n1; db not assigned to any node");
  CHECK(describe(assigned{}) == "resource placement changed");
  CHECK(describe(act{{vip, 2, n1}, config::action::promote, {}, {}}) == "promoting vip:2 on n1");
  CHECK(describe(report{n1, {}, 1, {act_done{vip, 0, log_index{7}, act_end::failed, 1, "no route"}}}) ==
        "action 7 of vip on n1 failed (exit code 1): no route");
  CHECK(describe(attributes{{{n1, lifetime::reboot, "master-vip", "5"}, {{}, lifetime::forever, "a", {}}}}) ==
        "attribute master-vip of n1 set to 5; cluster attribute a removed");
  CHECK(describe(notice_begun{vip, config::action::promote, {}}) == "sending pre-promote notifications to vip");
  CHECK(describe(notice_turned{vip, log_index{7}, notice_stage::before}) == "pre-notifications sent to vip");
  CHECK(describe(report{n1, {}, 1, {notified{vip, 0, log_index{7}, notice_stage::after}}}) == "vip notified on n1");
  CHECK(describe(fence_proof{n1, log_index{3}, config::proof_kind::power, {}, ""}) == "n1 fenced");
  CHECK(describe(calendars{std::chrono::hours{1}, {{n1, std::chrono::minutes{-2}}}}) ==
        "system clocks are 3600 s ahead of cluster time; clock of n1 is 120 s behind the other nodes");
}

TEST_CASE("of the entries about an address lease, only its expiry is logged") {
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  const resource_name vip{"vip"};
  const address_report lapse{n2, {}, address::lease_lapsed{n1}};
  CHECK(describe(lapse) == "address lease of n1 lapsed at n2");
  CHECK(describe(address_report{n2, {}, address::lease_lapsed{n1, {}, true}}) ==
        "n2 grants the address lease of n1 again");
  CHECK(describe(address_report{n1, {}, address::lease_confirmed{}}) == "n1 confirmed its address lease");
  CHECK_FALSE(log_level_of(event_of(log_index{4}, {{}, lapse}, refusal::none)));

  const lease_expiry expiry{n1, {n2, n3}, std::chrono::milliseconds{2'000}, {vip}};
  const auto expired = event_of(log_index{5}, {{}, lapse}, refusal::none, {.expiry = expiry});
  CHECK(text_of(expired) == "address lease of n1 expired; vip released from n1");
  CHECK(expired.data.nodes == std::vector{n2, n3});
  CHECK(log_level_of(expired) == env::log_level::warning);
}

TEST_CASE("tracking results name the addresses whose conditions have failed") {
  const address_report results{node_name{"n1"}, {}, address::tracking_results{}};
  CHECK(describe(results) == "tracking: no condition has failed on n1");
  const command_context context{.failed_conditions = {{resource_name{"vip"}, false, "HTTP 503"}}};
  CHECK(text_of(event_of(log_index{4}, {{}, results}, refusal::none, context)) ==
        "tracking: a condition of vip has failed on n1: HTTP 503");
}

TEST_CASE("it stays within its limit") {
  assigned many;
  for (int i = 0; i < 500; ++i) many.items.push_back({resource_name{"resource-" + std::to_string(i)}, {}});
  auto text = describe(many);
  CHECK(text.size() <= max_shown);
  CHECK(text.ends_with("; and 474 more"));
  auto e = event_of(log_index{4}, {{}, many}, refusal::none);
  CHECK(e.parts.size() == max_event_parts);
  CHECK(text_of(e, "resource-7") == "resource-7 not assigned to any node");
  CHECK(text_of(e, "n1") ==
        "resource-0 not assigned to any node; resource-1 not assigned to any node; "
        "resource-2 not assigned to any node; and 497 more");
}

TEST_CASE("what led to it: as its author says, and what it answers") {
  node_name n1{"n1"};
  resource_name vip{"vip"}, db{"db"};
  troupe::command::command c{
      {.causes = {log_index{9}, log_index{7}}},
      report{n1, {}, 1, {act_done{vip, 0, log_index{7}}, act_done{db, 0, log_index{5}}, probed{db}}}};
  auto e = event_of(log_index{10}, c, refusal::none);
  CHECK(e.causes == std::vector{log_index{5}, log_index{7}, log_index{9}});
  CHECK(e.data == event_data{.kind = event_kind::report, .node = n1});
  link_results(e, std::vector{event_of(log_index{5}, {{}, act{{db, 0, n1}, config::action::stop, {}, {}}}, {})});
  REQUIRE(e.parts.size() == 3);
  CHECK(e.parts[0].action == event_action::none);
  CHECK(e.parts[1] == event_data{.kind = event_kind::action_result,
                                 .action = event_action::stop,
                                 .result = event_result::ok,
                                 .node = n1,
                                 .resource = db,
                                 .request = log_index{5}});
  CHECK(e.parts[2].kind == event_kind::probe_result);
  CHECK(text_of(e, "db") == "db stopped on n1; probe: db is stopped on n1");
  CHECK(event_of({}, {{}, fence_proof{n1, {}, {}, log_index{3}, ""}}, {}).causes == std::vector{log_index{3}});
  CHECK(event_of({}, {{}, fence_failed{n1, log_index{3}, ""}}, {}).causes == std::vector{log_index{3}});
  CHECK(event_of({}, {{}, withdraw{{}, log_index{3}}}, {}).causes == std::vector{log_index{3}});
}

TEST_CASE("who stands behind it") {
  troupe::command::command c;
  c.from.by = {node_name{"n1"}, "root (0)"};
  c.from.why = reason::operator_request;
  c.what = troupe::command::cleanup{};
  auto e = event_of(log_index{4}, c, refusal::unknown_node);
  CHECK(e == event{log_index{4},
                   {},
                   "n1",
                   "root (0)",
                   reason::operator_request,
                   {},
                   refusal::unknown_node,
                   {},
                   {},
                   {.kind = event_kind::cleanup}});
}

TEST_CASE("history: a configuration change has a part for each section") {
  command_context context;
  context.changes = {{conf::change::what::changed, "resource", "db", {}, false, "resource db", {"a: 1 -> 2", "b: 3 -> 4"}},
                     {conf::change::what::added, "node", "n4", {}, false, "node n4"}};
  const auto e = event_of({}, {{}, config_set{{}, {}, "why"}}, refusal::none, context);
  CHECK(text_of(e) == "configuration changed: why; resource db changed: a: 1 -> 2, b: 3 -> 4; node n4 added");
  CHECK(e.parts.at(0).resource.text == "db");
  CHECK(e.parts.at(1).node.text == "n4");
}

TEST_CASE("history: a join says how the node was away") {
  const auto text = [](absence away, reason why) {
    return text_of(event_of({}, {{.why = why}, node_joined{node_name{"n1"}}}, refusal::none, {.away = away}));
  };
  CHECK(text(absence::none, reason::node_joined) == "n1 joined the cluster");
  CHECK(text(absence::reboot, reason::node_joined) == "n1 rejoined after a reboot");
  CHECK(text(absence::planned, reason::daemon_away) == "n1 rejoined after a planned stop of trouped");
  CHECK(text(absence::unplanned, reason::daemon_away) == "trouped on n1 restarted unexpectedly");
  CHECK(text(absence::unplanned, reason::node_joined) == "n1 rejoined the cluster");
}

} // namespace troupe::describe_test
