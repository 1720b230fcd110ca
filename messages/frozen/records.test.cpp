// The bytes of each kind of record in a snapshot of level 10, and of what levels 11 and 12 added. See samples.hpp.
#include "messages/command/record_codec.hpp"
#include "messages/frozen/config_samples.hpp"
#include "messages/frozen/level_12_samples.hpp"
#include "messages/frozen/operation_samples.hpp"

namespace troupe::frozen::records_test {

using namespace cluster;

struct record_pins : pins {
  template <class Key>
  void pin(const char* pinned, const Key& key, const record_of_t<Key>& value) {
    pin_view(pinned, key_and_record<Key>{&key, &value}, [](const record_view& a, const record_view& b) {
      const auto &written = std::get<key_and_record<Key>>(a), &read = std::get<key_and_record<Key>>(b);
      return *written.first == *read.first && *written.second == *read.second;
    });
  }

  void pin_view(const std::string& pinned, const record_view& record,
                bool (*equal)(const record_view&, const record_view&)) {
    CAPTURE(pinned);
    const auto bytes = canonical::encode_entries(
        {.index = log_index{1}, .now = stamp{2s}, .content = {std::byte{3}}},
        {{.record = record, .version = log_index{4}, .why = reason::recovery, .cause = log_index{5}}});
    add(pinned, record.index(), bytes);
    bool decoded = false;
    const auto header =
        canonical::decode_entries(bytes, [&](const snapshot_entry& e) { decoded = equal(record, e.record); });
    CHECK_MESSAGE(decoded, (header ? "the record differs" : header.error().text));
  }
};

void pin_configuration(record_pins& p, sample_round r) {
  const standing of_db{.defined_at = log_index{1},
                       .may = {.max = 5, .node_max = 4, .promoted_max = 3, .promoted_node_max = 2},
                       .reloadable_from = r.maybe(log_index{6})};
  p.pin("6af0a890", configuration_key{}, {.value = a_cluster(r), .resources = {{db, of_db}}});
  p.pin("4a4984fc", definition_key{.resource = db, .defined_at = log_index{1}}, a_resource(r));
  p.pin("b1a30859", kept_version_key{log_index{1}},
        {.what = r.is(0) ? nullptr : std::make_shared<const config::cluster>(a_cluster(r)),
         .at = r.maybe(stamp{2s}),
         .node = n1,
         .user = "user",
         .note = "note",
         .removed_requests = {a_directive(r)}});
}

void pin_membership(record_pins& p, sample_round r) {
  static_assert(std::variant_size_v<presence> == 7, "Pin the new alternative.");
  for (const auto& here :
       std::initializer_list<presence>{never_seen{}, joined{}, detached{.until = stamp{1s}},
                                       under_suspicion{.since = stamp{2s}, .evidence = "suspected"},
                                       lost{.since = stamp{3s}, .evidence = "lost", .braked = r.is(2)},
                                       down{.since = stamp{4s}}, left{.since = stamp{5s}}})
    p.pin("29c85c26", member_key{n1},
          {.configured = r.is(1),
           .machine = filled<machine_id>(1),
           .boot_mark = filled<boot_id>(2),
           .boot = log_index{3},
           .session = session_id{4},
           .here = here,
           .dead_up_to = r.maybe(log_index{5}),
           .dead_marks = {filled<boot_id>(6)},
           .reports = 7,
           .acts_from = stamp{8s},
           .max_level = 10,
           .host = a_host_status()});
  p.pin("2778cc80", charter_key{},
        {.lineage = filled<lineage_id>(1),
         .level = 10,
         .voters = {{.node = n1, .journal = journal_id{2}}},
         .recent_losses = {{.node = n2, .at = stamp{3s}}},
         .last_change = {.at = log_index{4}, .fingerprint = 5}});
  const auto key = filled<public_key>(1);
  p.pin("cce639e8", token_key{command::id_of_token(key)},
        {.key = key, .grant = a_grant(r), .expires = stamp{2s}, .created_by = "user", .uses = 3, .revoked = r.is(1)});
  p.pin("71af6394", fork_key{n1}, {.journal = journal_id{1}});
  p.pin("0b1de1c4", recovery_key{},
        {.at = stamp{1s}, .user = "user", .node = n1, .gone = {{.node = n2, .why = "why"}}, .summary = "summary"});
}

void pin_instances(record_pins& p, sample_round r) {
  const check_wait wait{.id = log_index{1}, .after = a_check_cause(r), .error = "error"};
  const open_act open{
      .id = log_index{2}, .action = an_action(r), .withdrawn = r.is(3), .since = stamp{3s}, .debug = a_debug_mode(r)};
  static_assert(std::variant_size_v<phase> == 5, "Pin the new alternative.");
  for (const auto& now : std::initializer_list<phase>{
           starting{.arriving = r.is(1)},
           running{.healthy = r.is(1), .exit_code = 4, .to_demote = r.is(2), .unready = r.maybe(wait)},
           failed{.exit_code = 5, .demote = r.is(1)},
           stop_failed{.exit_code = 6, .stuck = r.is(1), .instead = a_consequence(r), .retries = 7}, unknown{}})
    p.pin("7ca63303", holder_key{.resource = db, .ordinal = 8, .node = n1, .boot = log_index{9}},
          {.now = now,
           .role = a_role(r),
           .open = r.maybe(open),
           .definition = log_index{10},
           .found = r.is(4),
           .doubtful = r.is(5),
           .debug = r.is(6)});
  p.pin("be2c9ee3", inventory_key{n1}, {.boot = log_index{1}, .pending = {db, web}});
  p.pin("77513fc5", assignment_key{db}, {.places = places_on(n1)});
  p.pin("d533472f", notices_key{db},
        {.id = log_index{1},
         .operation = an_action(r),
         .what = a_plan(),
         .active = places_on(n1),
         .stage = a_stage(r),
         .asked = {{n2, session_id{2}}}});
  p.pin("af42d143", untold_key{db}, {.gone = {n1, n2}});
  p.pin("33ade6c8", succession_key{db}, {.what = a_plan()});
}

void pin_failures(record_pins& p, sample_round r) {
  using enum failed_operation;
  p.pin("69d46225", failure_key{.resource = db, .node = n1},
        {.count = 9,
         .last = stamp{1s},
         .exit_code = 2,
         .note = "note",
         .failed_starts = 3,
         .died_with_it = r.maybe(std::chrono::sys_seconds{4s}),
         .failed_promotes = 5,
         .bygone = 6,
         .operation = r.of({unknown, start, stop, promote, demote, monitor, probe, reload}),
         .output = "output",
         .unrecovered = r.is(1),
         .lost_starts = 7,
         .shared_loss = r.is(2)});
  p.pin("e9462bc3", cleanup_key{}, {.at = log_index{1}, .resource = db});
}

void pin_fencing(record_pins& p, sample_round r) {
  using end = attempt::end;
  using enum cluster::access;
  p.pin("a07e4276", attempt_key{n1},
        {.id = log_index{1},
         .boot = log_index{2},
         .executor = n2,
         .session = session_id{3},
         .level = 4,
         .opened_at = stamp{5s},
         .ended = r.of({end::open, end::proved, end::failed, end::executor_lost}),
         .note = "note",
         .by_operator = r.is(1),
         .failures = 6,
         .last_error = "error",
         .tests_plugs = r.is(2)});
  p.pin("c508e52d", lease_key{n1}, {.session = session_id{1}, .seen = log_index{2}, .renewed = stamp{3s}, .lasts = 4s});
  p.pin("9bd57a61", storage_key{n1},
        {.boot = filled<boot_id>(1),
         .status = {.is = r.of({needless, unasked, asked, early, again, failed, in, doubted, out}),
                    .devices = "devices",
                    .attempt = log_index{2},
                    .note = "note"}});
  const plug_distrust distrust{.since = log_index{1},
                               .identity = 2,
                               .survived_off = r.is(1),
                               .victims_until = stamp{3s},
                               .went_down_with = n2,
                               .lost_boot = log_index{4}};
  const pending_power_on power_on{.since = log_index{5}, .executor = n3, .failures = 6, .last_error = "error"};
  p.pin("1360e9b9", plug_key{.target = n1, .device = pdu},
        {.distrust = r.maybe(distrust), .power_on = r.maybe(power_on)});
  p.pin("c7455b8f", evacuation_key{n1}, an_evacuation(r));
}

void pin_requests(record_pins& p, sample_round r) {
  using enum command::origin_kind;
  const auto origin =
      r.of({operator_request, site, node_shutdown, failure_policy, shutdown_lock, ticket, operation, former_group});
  p.pin("5bad0412", directive_key{.kind = a_directive_kind(r), .subject = "subject", .node = n1},
        {.role = a_role(r),
         .to = n2,
         .owner = "owner",
         .note = "note",
         .expires = r.maybe(stamp{1s}),
         .ticket = "ticket",
         .restart = r.maybe(a_restart_progress(r)),
         .rolling = r.maybe(a_rolling_progress(r)),
         .origin = {.kind = origin, .name = "origin", .operation = log_index{2}},
         .other_claims = {directive{.owner = "other"}}});
  p.pin("21b048f4", client_key{client_id{1}},
        {.sequence = 2, .answer = {.index = log_index{3}, .refused = refusal::attributes_full}});
  p.pin("2b637ed5", ticket_key{"ticket"}, {.state = a_ticket_state(r)});
  p.pin("2bfa7c42", attribute_key{.node = n1, .lasts = a_lifetime(r), .name = "name"}, {.value = "value"});
  p.pin("ab6e4470", delayed_key{.node = n1, .name = "name"}, {.value = r.maybe("value"s), .delay = 1s});
}

void pin_alerts_and_clocks(record_pins& p, sample_round r) {
  p.pin("a23f8fa5", news_key{log_index{1}},
        {.kind = an_alert_event(r),
         .what = {std::byte{2}},
         .actions = {an_action(r)},
         .after_gap = r.is(1),
         .rests = r.is(2)});
  p.pin("e8930c2a", alert_progress_key{"alert"}, an_alert_position(r));
  p.pin("5767c5f3", findings_key{.node = n3, .source = a_source(r)}, {.items = {a_finding(r, "kind")}});
  p.pin("04fb0dda", calendars_key{}, a_clock_skew());
  p.pin("0c97c901", clock_history_key{}, {.periods = {{.until = stamp{1s}, .ahead = -2s}}});
}

void pin_operations(record_pins& p, sample_round r) {
  const auto pin = [&](const char* pinned, const operation_sample& sample,
                       const std::optional<operations::final_result>& result = {}) {
    p.pin(pinned, operation_key{log_index{1}},
          {.id = log_index{1},
           .what = sample.what,
           .step = sample.step,
           .owner = "owner",
           .origin = n1,
           .note = "note",
           .began = stamp{2s},
           .step_began = stamp{3s},
           .deadline = r.maybe(stamp{4s}),
           .admitted = r.is(1),
           .waits_for = r.maybe(a_cause("waiting")),
           .waits_since = stamp{5s},
           .reserved = {.nodes = {n2}, .resources = {db}},
           .shutdown = r.maybe(operations::shut_down{.node = n3, .session = session_id{6}}),
           .cancelled_by = "user",
           .result = result,
           .ended = stamp{7s}});
  };
  pin("bd5c528d", a_leave(r));
  pin("f306fab5", a_removal(r));
  pin("791f71de", a_rolling_update(r));
  pin("6aaf5589", level_11::a_rolling_update(r));
  pin("4faa7ea9", a_restart(r));
  pin("5d123eaa", a_switchover(r));
  pin("1b936345", a_revocation(r));
  pin("a7a716e8", a_leave(r), a_result(r));
}

void pin_addresses(record_pins& p, sample_round r) {
  using enum address::protection;
  const address::held_address held{.resource = vip,
                                   .ip = {.ip = "192.0.2.1", .prefix = 24, .interface = "eth0"},
                                   .how = r.of({guarded, unguarded, pinned, surplus})};
  p.pin("17d6b944", address_lease_key{n1},
        {.id = log_index{1},
         .terms = {{.voters = {n2, n3}, .length = 2s}},
         .addresses = {held},
         .lapsed_at = {n4},
         .revoked = r.is(1),
         .expired = r.is(2),
         .lapsed_since = stamp{3s}});
  p.pin("0af8ebfc", tracking_key{n1}, a_tracking_result(r));
}

TEST_CASE("level 10: the bytes of every kind of record") {
  record_pins p;
  for (sample_round r; r.number < sample_round::count; ++r.number)
    for (const auto pin : {pin_configuration, pin_membership, pin_instances, pin_failures, pin_fencing, pin_requests,
                           pin_alerts_and_clocks, pin_operations, pin_addresses})
      pin(p, r);
  constexpr std::size_t kinds_of_level_12 = 5;
  constexpr std::size_t kinds_of_level_13 = 7;
  p.check(std::variant_size_v<record_view> - kinds_of_level_12 - kinds_of_level_13);
}

TEST_CASE("level 11: the bytes of the new members of records") {
  record_pins p;
  for (sample_round r; r.number < sample_round::count; ++r.number) {
    p.pin("826c96f5", configuration_key{}, {.value = level_11::a_cluster(r), .resources = {}});
    p.pin("f93ee248", definition_key{.resource = db, .defined_at = log_index{1}}, level_11::a_resource(r));
    p.pin("57119814", kept_version_key{log_index{1}},
          {.what = std::make_shared<const config::cluster>(level_11::a_cluster(r))});
    p.pin("4bf5209c", plug_key{.target = n1, .device = pdu},
          {.distrust = r.maybe(plug_distrust{.since = log_index{1}, .identity = 2, .lost_boot = log_index{3}}),
           .seen_on = 4});
    p.pin("4798d017", tracking_key{n1}, level_11::a_tracking_result(r));
    // An empty history differs from none.
    p.pin("00e8f207", operation_key{log_index{1}},
          {.id = log_index{1},
           .what = operations::rolling_update{},
           .step = operations::rolling_update_progress{.history = r.maybe(operations::rolling_history{})}});
  }
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the new members of configurations") {
  record_pins p;
  for (sample_round r; r.number < sample_round::count; ++r.number) {
    p.pin("c79c7c75", configuration_key{}, {.value = level_12::a_cluster(r), .resources = {}});
    p.pin("10d1b45f", definition_key{.resource = db, .defined_at = log_index{1}}, level_12::a_resource(r));
    p.pin("b811b661", kept_version_key{log_index{1}},
          {.what = std::make_shared<const config::cluster>(level_12::a_cluster(r))});
  }
  p.check_digests();
}

TEST_CASE("level 12: the numbers of the enumerators of outages") {
  using namespace outages;
  using enum outages::cause_kind;
  record_pins p;
  for (const auto kind :
       {node_lost,     daemon_lost,    node_rebooted, node_fenced, lease_expired, no_quorum,        resource_failed,
        found_stopped, unit_restarted, address_unfit, standby,     node_shutdown, cluster_shutdown, move,
        restart,       switchover,     configuration, maintenance, placement,     first_start})
    p.pin("1cbd4d8a", outage_key{1}, {.id = 1, .why = {.kind = kind}});
  for (sample_round r; r.number < sample_round::count; ++r.number) {
    const step one{.kind = r.of({step_kind::silence, step_kind::fencing, step_kind::lease_expiry, step_kind::reboot,
                                 step_kind::failure, step_kind::action}),
                   .result = r.of({step_result::in_progress, step_result::done, step_result::failed,
                                   step_result::rejoined, step_result::interrupted})};
    const auto service = r.of({service_state::unwanted, service_state::serving, service_state::down});
    p.pin("b2290855", outage_key{1},
          {.id = 1,
           .doubt = r.of({uncertainty::none, uncertainty::not_fenced, uncertainty::served_until_fenced,
                          uncertainty::estimated_begin}),
           .resources = {{db, n1, n2, service}},
           .steps = {one},
           .alert = r.of({alert_state::none, alert_state::node_loss, alert_state::raised, alert_state::deferred})});
  }
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the record of an API token") {
  record_pins p;
  const auto key = filled<public_key>(1);
  p.pin("ddedb752", token_key{command::id_of_token(key)},
        {.key = key, .grant = {.api = "ci"}, .expires = stamp{2s}, .created_by = "user"});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the new members of fencing records") {
  record_pins p;
  p.pin("f286cea8", plug_key{.target = n1, .device = pdu}, {.proven = 3});
  p.pin("36f863fa", attempt_key{n1},
        {.id = log_index{1}, .executor = n2, .session = {}, .gate_without_off = stamp{1s}});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of a lease with an observed address") {
  record_pins p;
  p.pin("a0da5e04", address_lease_key{n1},
        {.id = log_index{1}, .terms = {{.voters = {n2}, .length = 2s}}, .observed = {resource_name{"vip"}}});
  p.check_digests();
}

TEST_CASE("level 13: the bytes of the records of replicas") {
  record_pins p;
  p.pin("ef4059fd", sync_set_key{db},
        {db,
         true,
         log_index{1},
         n1,
         {n1, n2},
         n2,
         {n2},
         log_index{2},
         log_index{3},
         {{n1, 0, "error"}, {n2}},
         {{n2, 4, "rows"}}});
  p.pin("4088f51f", sync_set_key{db},
        {.resource = db, .last_break = log_index{6}, .copies = {{n1, "copying", 45, "obstacle", {"/kept"}}, {n2}}});
  p.pin("8a3a592d", replica_scores_key{db}, {db, {{n1, score{1}, true, score{2}}}});
  p.pin("a2a1ecbe", assignment_key{db}, {.unplaced_at = stamp{4s}});
  p.pin("22653fc9", double_run_key{db}, {n1, {n2}});
  p.pin("4ea2e223", untold_key{db}, {{n1}, {n2}, {n1, n2}, 3, stamp{4s}});
  p.pin("0d246cee", notices_key{db}, {.id = log_index{1}, .of_lost_primary = true});
  p.check_digests();
}

TEST_CASE("level 12: the bytes of the records of outages") {
  using namespace outages;
  record_pins p;
  const step failed_start{
      step_kind::action,           n2, db,     config::action::promote, stamp{1s}, stamp{2s}, step_result::failed,
      config::proof_kind::storage, 3,  "error"};
  p.pin("904b8a55", outage_key{1},
        {.id = 1,
         .entry = log_index{2},
         .why = {outages::cause_kind::resource_failed, n1, db, "error", "user", log_index{3}},
         .other_nodes = {n2},
         .has_other_causes = true,
         .doubt = uncertainty::estimated_begin,
         .began = stamp{4s},
         .changed = stamp{5s},
         .downtime = 6s,
         .relapses = 7,
         .longest_uptime = 8s,
         .resources = {{db, n1, n2, service_state::serving}},
         .affected = 9,
         .down = 10,
         .given_up = 11,
         .moved = true,
         .has_failures = true,
         .steps = {failed_start},
         .omitted_steps = 12,
         .alert = alert_state::raised,
         .opened = stamp{13s},
         .opened_at = stamp{14s},
         .active_at = stamp{15s},
         .due_at = stamp{16s}});
  p.pin("c7403b8e", availability_key{db}, {db, service_state::down, n1, true, stamp{1s}, 2, {3, 4s}, {5, 6s}});
  p.pin("ec24e0c3", absence_key{n1}, {n1, stamp{1s}, stamp{2s}});
  p.pin("14f6f284", quorum_gap_key{log_index{1}}, {log_index{1}, stamp{2s}, 4s, 3s, true});
  p.pin("c3209f56", former_findings_key{n1, command::finding_source::links},
        {{{.kind = "kind", .node = n2}}, stamp{1s}});
  p.pin("cdea8112", news_key{log_index{1}}, {.what = {std::byte{1}}, .effects = {std::byte{2}}});
  const command::sent_events sent{{log_index{5}, 6}, {{log_index{2}, 1}}, {{log_index{3}, 4}}};
  p.pin("f7d89cb4", alert_progress_key{"alert"}, {.all = log_index{1}, .sent = {{"recipient", sent}}});
  p.check_digests();
}

TEST_CASE("level 13: the bytes of the ranges of outages, of availability logs and of an incident") {
  using namespace outages;
  record_pins p;
  p.pin("c3aa65d3", outage_key{1},
        {.id = 1,
         .uncertain = 2s,
         .begin_range = 3s,
         .counted = {{{stamp{4s}, stamp{7s}}}, {{stamp{5s}, stamp{6s}}}},
         .continued_in = 8});
  p.pin("d74c3669", availability_key{db},
        {.resource = db,
         .terms = {{n1, stamp{1s}, stamp{2s}, term::open}},
         .passed = {address::condition_id{3}},
         .subject = "web",
         .correction = -4s,
         .uncertain = 5s});
  p.pin("8b5da7c2", absence_key{n1}, {n1, stamp{1s}, stamp{2s}, log_index{3}, stamp{4s}, true, true, true});
  p.pin("a6140415", steady_clock_key{}, {1s, -2s, 3s, 4s});
  p.pin("adc6dcd4", availability_log_key{"web"},
        {"web",
         stamp{1s},
         stamp{2s},
         {{stamp{3s}, stamp{4s}, spell_kind::planned, true, 5}},
         {{stamp{24h}, 6s, 7s, 8s, 9s, 10, 11s}},
         stamp{12s},
         13,
         stamp{48h},
         14s});
  p.pin("aa4e8904", incident_key{}, {{n1}, {{.node = n2, .raised = {{.kind = "kind", .node = n1}}}}, stamp{1s}, true});
  p.pin("7eb44827", assignment_key{db}, {.why = outages::cause{outages::cause_kind::standby, n1}});
  p.check_digests();
}

} // namespace troupe::frozen::records_test
