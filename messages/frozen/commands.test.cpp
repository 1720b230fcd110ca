// The bytes of each kind of command in a log of level 10, and of what levels 11 and 12 added. See samples.hpp.
#include "messages/command/command_codec.hpp"
#include "messages/frozen/config_samples.hpp"
#include "messages/frozen/level_12_samples.hpp"
#include "messages/frozen/operation_samples.hpp"

namespace troupe::frozen::commands_test {

using namespace troupe::command;

constexpr session_id session{21};

struct command_pins : pins {
  std::uint32_t level = 10;

  void pin(const std::string& pinned, const body& what) {
    CAPTURE(pinned);
    const provenance from{.level = level,
                          .at = stamp{1s},
                          .causes = {log_index{2}},
                          .why = reason::recovery,
                          .by = {.node = n4, .user = "user"},
                          .client = client_id{3},
                          .sequence = 4,
                          .patience = 5s,
                          .read_to = log_index{6}};
    const auto bytes = troupe::command::encode({from, what});
    add(pinned, what.index(), bytes);
    const auto read = decode(bytes);
    const bool decoded = read && read->from == from && read->what == what;
    CHECK_MESSAGE(decoded, (read ? "the command differs" : read.error().text));
  }
};

attribute_item an_attribute(sample_round r) {
  return {.node = n1, .lasts = a_lifetime(r), .name = "name", .value = r.maybe("value"s)};
}

config_set a_patch(sample_round r) {
  using enum config::patched_list;
  const auto list = r.of({nodes, resources, groups, locations, colocations, orders, devices, tickets});
  return {.replaces = log_index{1},
          .patch = config::patch{.rest = a_cluster(r), .kept = {{.list = list, .at = 2, .from = 3, .count = 4}}}};
}

void pin_membership(command_pins& p, sample_round r) {
  p.pin("ba2aa273", node_joined{.node = n1,
                                .machine = filled<machine_id>(1),
                                .boot = filled<boot_id>(2),
                                .replaces = session,
                                .max_level = 10});
  p.pin("9acda6ea", node_left{.node = n1, .session = session});
  p.pin("f4f49862", detach{.node = n1, .session = session, .until = stamp{1s}});
  p.pin("210c3e56", suspected{.node = n1, .session = session, .lifted = r.is(1), .evidence = "evidence"});
  p.pin("93bf3271", node_lost{.node = n1, .session = session, .evidence = "evidence", .silence = 1s});
  p.pin("7bb2f42f", voters_elected{.voters = {{.node = n1, .journal = journal_id{1}}}});
  p.pin("8c474c56", token_created{.key = filled<public_key>(1), .grant = a_grant(r), .lifetime = 2s});
  p.pin("27b728d7", token_revoked{.id = token_id{"token"}});
  p.pin("44cbd315", node_removal{.node = n1, .session = session});
  p.pin("a26958ec", fork_report{.node = n1, .journal = r.maybe(journal_id{1})});
}

void pin_requests(command_pins& p, sample_round r) {
  p.pin("c5261a3d",
        config_set{.replaces = log_index{1},
                   .configuration = a_cluster(r),
                   .note = "note",
                   .reloadable = {db},
                   .restored = {.directives = {a_directive(r)}, .attributes = {an_attribute(r)}, .as_of = log_index{2}},
                   .token = token_id{"token"}});
  p.pin("d3b7a278", a_patch(r));
  p.pin("aa4702e0", a_directive(r));
  p.pin("cad0a027", cleanup{.resource = db, .node = n1});
  p.pin("43c9ea12", denied{.what = "request", .lapsed = r.is(1)});
  p.pin("bee6d164", level_set{.level = 10});
  p.pin("1380e0c0", ticket_set{.name = "ticket", .state = a_ticket_state(r)});
  p.pin("0bc45d25", attributes{.items = {an_attribute(r)}});
  p.pin("b7ab5e62", secret_copies{.configuration = log_index{1}, .source = log_index{2}, .items = {an_attribute(r)}});
  const delayed_value change{.value = r.is(1) ? std::nullopt : std::optional{"value"s}, .delay = 1s};
  p.pin("4e412957", attribute_delayed{.node = n1, .name = "name", .change = r.maybe(change)});
}

void pin_actions(command_pins& p, sample_round r) {
  using what = relies_on::what;
  const cell at{.resource = db, .ordinal = 1, .node = n1};
  const relies_on condition{.kind = r.of({what::assignment, what::cell, what::session, what::standby}),
                            .resource = web,
                            .ordinal = 2,
                            .node = n2,
                            .version = log_index{3}};
  p.pin("527158ee", assigned{.items = {{.resource = db, .places = places_on(n1)}}});
  p.pin("2bd97f28", act{.at = at,
                        .action = an_action(r),
                        .session = session,
                        .ifs = {condition},
                        .migrate_to = r.maybe(n3),
                        .debug = a_debug_mode(r)});
  p.pin("b8fd06c5", withdraw{.at = at, .act = log_index{2}});
  p.pin("ab15a71a", notice_begun{.resource = db, .operation = an_action(r), .what = a_plan()});
  p.pin("18c5a072", notice_turned{.resource = db, .round = log_index{1}, .from = a_stage(r)});
}

void pin_reports(command_pins& p, sample_round r) {
  using enum call_end;
  const call_details call{.end = r.of({unknown, exited, timed_out, not_installed, error}),
                          .elapsed = 4s,
                          .interval = 5s,
                          .expected_exit_code = 6,
                          .output = "output"};
  const auto pin = [&](const char* pinned, const report_item& item) {
    p.pin(pinned,
          report{.node = n1, .session = session, .number = 7, .items = {item}, .host = r.maybe(a_host_status())});
  };
  static_assert(std::variant_size_v<report_item> == 7, "Pin the new alternative.");
  pin("95fc1a56", act_done{.resource = db,
                           .ordinal = 1,
                           .act = log_index{2},
                           .end = r.of({act_end::ok, act_end::failed, act_end::not_run, act_end::stuck}),
                           .exit_code = 3,
                           .note = "note",
                           .call = call});
  pin("91452bac", probed{.resource = db,
                         .ordinal = 1,
                         .found = r.of({finding::not_held, finding::started, finding::promoted, finding::failed}),
                         .exit_code = 3,
                         .call = call});
  pin("bf672d12", monitored{.resource = db,
                            .ordinal = 1,
                            .healthy = r.is(1),
                            .exit_code = 3,
                            .note = "note",
                            .on_fail = a_consequence(r),
                            .call = call});
  pin("7f2b0b54", notified{.resource = db, .ordinal = 1, .round = log_index{2}, .stage = a_stage(r)});
  pin("a4820eac", reloaded{.resource = db,
                           .ordinal = 1,
                           .definition = log_index{2},
                           .ok = r.is(1),
                           .exit_code = 3,
                           .note = "note",
                           .call = call});
  pin("443f5168", checked{.resource = db,
                          .ordinal = 1,
                          .wait = log_index{2},
                          .after = a_check_cause(r),
                          .result = r.of({check_result::pending, check_result::passed, check_result::failed}),
                          .exit_code = 3,
                          .note = "note",
                          .on_fail = a_consequence(r),
                          .call = call});
}

void pin_fencing(command_pins& p, sample_round r) {
  using enum storage_step;
  using enum plug_event;
  p.pin("084ef94a", fence_attempt{.target = n1, .boot = log_index{1}, .executor = n2, .session = session, .level = 2});
  p.pin("12c7fbb2", fence_failed{.target = n1, .attempt = log_index{1}, .note = "note"});
  p.pin("34c99ed1",
        fence_proof{.target = n1, .boot = log_index{1}, .kind = a_proof(r), .attempt = log_index{2}, .note = "note"});
  p.pin("c67b5c3b", late_power_off{.target = n1});
  p.pin("13a5a84d", lease{.node = n1, .session = session, .seen = log_index{1}, .lasts = 2s});
  p.pin("7065055d", storage_report{.node = n1,
                                   .session = session,
                                   .step = r.of({request, granted, failed}),
                                   .devices = "devices",
                                   .note = "note"});
  const auto event =
      r.of({reads_off, survived_off, reads_on, call_failed, powered_on, power_on_failed, power_on_dropped});
  p.pin("87fa3059",
        plug_report{.device = pdu, .target = n1, .event = event, .about = log_index{1}, .identity = 2, .note = "note"});
  p.pin("228b208c", an_evacuation(r));
}

void pin_alerts_and_clocks(command_pins& p, sample_round r) {
  p.pin("e739c42f", alert_progress{.alert = "alert", .position = r.maybe(an_alert_position(r))});
  p.pin("54023bfa", findings_changed{.node = n3,
                                     .session = session,
                                     .source = a_source(r),
                                     .raised = {a_finding(r, "raised")},
                                     .cleared = {a_finding(r, "cleared")}});
  p.pin("229cb6db", a_clock_skew());
  p.pin("ba4372b3", tick{});
}

operations::change a_change(sample_round r, const operations::progress& step) {
  using enum operations::claim_kind;
  const auto kind = r.of({standby, maintenance, target_role, move, ban});
  static_assert(std::variant_size_v<operations::effect> == 3, "Pin the new alternative.");
  return {.step = r.maybe(step),
          .effects = {operations::claim{.kind = kind, .subject = "claim", .node = n1, .role = a_role(r), .to = n2},
                      operations::release{.kind = kind, .subject = "release", .node = n3},
                      operations::shut_down{.node = n4, .session = session}},
          .reserved = r.maybe(operations::reservation{.nodes = {n1}, .resources = {db}}),
          .relies_on = {n2},
          .timeout = r.maybe(1s),
          .waits_for = r.maybe(a_cause("waiting")),
          .result = r.maybe(a_result(r))};
}

void pin_operations(command_pins& p, sample_round r) {
  using enum operations::rolling_event;
  for (const auto& sample :
       {a_leave(r), a_removal(r), a_rolling_update(r), a_restart(r), a_switchover(r), a_revocation(r)}) {
    p.pin("ee0ebd38", operation_requested{.what = sample.what, .note = "note", .timeout = 1s});
    p.pin("0231114f", operation_cancelled{.id = log_index{1}, .kind = std::string(operations::kind_of(sample.what))});
    p.pin("97a4c007", operation_advanced{.id = log_index{1},
                                         .version = log_index{2},
                                         .next = a_change(r, sample.step),
                                         .configuration = r.maybe(a_patch(r))});
  }
  const auto event = r.of({logged_in, login_failed, starting, succeeded, failed, disconnected, stays_up, released});
  p.pin("eec93021", operation_reported{.id = log_index{1}, .report = {.node = n1, .event = event, .detail = "detail"}});
}

void pin_addresses(command_pins& p, sample_round r) {
  const auto pin = [&](const char* pinned, const address::report_body& what) {
    p.pin(pinned, address_report{.node = n1, .session = session, .what = what});
  };
  static_assert(std::variant_size_v<address::report_body> == 4, "Pin the new alternative.");
  pin("66c7bada", address::lease_lapsed{.holder = n2, .lease = log_index{1}, .withdrawn = r.is(1)});
  pin("3a62e8bd", address::lease_confirmed{.version = log_index{1}});
  pin("4cbdb605", a_tracking_result(r));
}

TEST_CASE("level 10: the bytes of every kind of command") {
  command_pins p;
  for (sample_round r; r.number < sample_round::count; ++r.number)
    for (const auto pin : {pin_membership, pin_requests, pin_actions, pin_reports, pin_fencing, pin_alerts_and_clocks,
                           pin_operations, pin_addresses})
      pin(p, r);
  constexpr std::size_t kinds_of_level_12 = 1;
  constexpr std::size_t kinds_of_level_13 = 1;
  p.check(std::variant_size_v<any_body> - kinds_of_level_12 - kinds_of_level_13);
}

TEST_CASE("level 11: the bytes of the new members of commands") {
  command_pins p;
  p.level = 11;
  for (sample_round r; r.number < sample_round::count; ++r.number) {
    p.pin("61fb1538", config_set{.replaces = log_index{1}, .configuration = level_11::a_cluster(r)});
    p.pin("688dc231", config_set{.replaces = log_index{1}, .patch = config::patch{.rest = level_11::a_cluster(r)}});
    p.pin("b3fbc207", plug_report{.device = pdu, .target = n1, .event = plug_event::supply_on, .identity = 2});
    p.pin("27b25630", address_report{.node = n1, .session = session, .what = level_11::a_tracking_result(r)});
    p.pin("eb8a326f", operation_advanced{.id = log_index{1},
                                         .version = log_index{2},
                                         .next = a_change(r, level_11::a_rolling_update(r).step)});
  }
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the new members of configurations, joins, reports and alert positions") {
  command_pins p;
  p.level = 12;
  for (sample_round r; r.number < sample_round::count; ++r.number) {
    p.pin("354c1bd3", config_set{.replaces = log_index{1}, .configuration = level_12::a_cluster(r)});
    p.pin("fa7d7edb", config_set{.replaces = log_index{1}, .patch = config::patch{.rest = level_12::a_cluster(r)}});
    p.pin("a0006465", node_joined{.node = n1, .replaces = session, .max_level = 12, .last_contact = stamp{2s}});
    const monitored failure{.resource = db, .healthy = false, .call = {.served_until = stamp{2s}}};
    p.pin("f258d072", report{.node = n1, .session = session, .number = 7, .items = {failure}});
    p.pin("6a647c51", alert_progress{.alert = "alert", .position = level_12::an_alert_position(r)});
  }
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the command for a time without quorum") {
  command_pins p;
  p.level = 12;
  p.pin("6079dcb4", quorum_regained{.missing = 2s, .uncounted = 1s, .is_estimated = true});
  p.check_digests();
}

TEST_CASE("level 13: the bytes of the commands for replicas") {
  command_pins p;
  p.level = 13;
  p.pin("d01eab9e", loss_accepted{db, n1});
  const replication::report of_primary{db, 1, replication::primary_report{log_index{2}, {n1, n2}, {{n2, 3, "rows"}}}};
  const replication::report of_replica{db, 1, replication::position_report{log_index{2}, 0, "error"}};
  const notified failure{db, 1, log_index{2}, notice_stage::after, true};
  p.pin("f71323cf", report{.node = n1, .session = session, .number = 7, .items = {of_primary, of_replica, failure}});
  const replication::report of_copy{db, 1, replication::copy_state{n1, "copying", 45, "obstacle", {"/kept"}}};
  p.pin("0334f5fd", report{.node = n1, .session = session, .number = 7, .items = {of_copy}});
  CHECK_FALSE(can_encode(loss_accepted{db, n1}, oldest_level));
  CHECK_FALSE(can_encode(report{.node = n1, .session = session, .items = {of_replica}}, oldest_level));
  CHECK(can_encode(report{.node = n1, .session = session, .items = {failure}}, oldest_level));
  p.pin("9b5d6226", config_set{.configuration = level_12::a_cluster({}), .restored = {.from_backup = true}});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the command for an API token") {
  command_pins p;
  p.level = 12;
  p.pin("7d6fc586", token_created{.key = filled<public_key>(1), .grant = {.api = "ci"}, .lifetime = 2s});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the new members of fencing commands") {
  command_pins p;
  p.level = 12;
  p.pin("c121bfba", node_lost{.node = n1, .session = session, .off_plugs = 3});
  p.pin("673ecbd7", fence_failed{.target = n1, .attempt = log_index{1}, .sent_no_off = true});
  p.pin("f63c0f5e", fence_proof{.target = n1, .boot = log_index{1}, .attempt = log_index{2}, .tested_plugs = 3});
  p.pin("b661ca09", plug_report{.device = pdu, .target = n1, .event = plug_event::no_off_sent, .about = log_index{1}});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of a report of served addresses") {
  command_pins p;
  p.level = 12;
  const address::served_address served{resource_name{"vip"}, {3s, 2s, 1s, true}, false};
  p.pin("a5b8fb4b", address_report{.node = n1, .session = session, .what = address::addresses_served{n2, {served}}});
  p.check_digests();
}

TEST_CASE("level 13: the bytes of what commands tell about outages") {
  command_pins p;
  p.level = 13;
  const outages::cause why{outages::cause_kind::node_unfit, n1, db, "error", "user", log_index{1}};
  const address::condition_result result{.id = address::condition_id{1}, .spells = {{stamp{1s}, stamp{2s}, stamp{3s}}}};
  const address::served_address served{.resource = db, .gaps = {{2s, 1s, address::gap_cause::unfit}}};
  const monitored failed{.resource = db, .call = {.served_until = stamp{1s}, .down_by = stamp{2s}}};
  for (auto what : std::initializer_list<body>{
           node_joined{.node = n1, .ended_by = stamp{1s}}, node_lost{.node = n1, .is_stalled = true},
           quorum_regained{.missing = 2s, .was_away = true}, assigned{{{.resource = db, .why = why}}},
           act{.at = {db, 0, n1}, .action = config::action::stop, .why = why},
           report{.node = n1, .items = {failed}, .confirms = log_index{3}, .last_contact = stamp{4s}},
           address_report{.node = n1, .what = address::tracking_results{{result}}},
           address_report{.node = n1, .what = address::addresses_served{n2, {served}}}}) {
    p.pin("bbc69661", what);
    const auto whole = what;
    drop_newer_fields(what, oldest_level);
    CHECK(what != whole);
  }
  p.check_digests();
}

} // namespace troupe::frozen::commands_test
