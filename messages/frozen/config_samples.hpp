// A configuration with every member of level 10. See samples.hpp.
#pragma once

#include "messages/config/secret_reference.hpp"
#include "messages/frozen/samples.hpp"

namespace troupe::frozen {

inline config::node a_node(sample_round r) {
  return {.name = n1,
          .key = filled<public_key>(1),
          .addresses = {{.host = "192.0.2.1", .port = 5410}},
          .voter = r.maybe(r.is(0)),
          .attributes = {{"rack", "a"}},
          .witness = r.is(1),
          .light = r.is(2),
          .runs_in = r.is(2) ? web : resource_name{},
          .capacity = {{"cpu", 8}},
          .always_fence = r.is(3),
          .opt_in = r.is(4),
          .evacuate = r.is(5),
          .site = "site",
          .restricted = r.is(6)};
}

inline config::clone_options a_clone(sample_round r) {
  return {.max = 3, .node_max = 2, .interleave = r.is(1), .ordered = r.is(2), .notify = r.is(3)};
}

inline config::monitor a_monitor(sample_round r) {
  return {.interval = 1s,
          .timeout = 2s,
          .only_in = r.maybe(a_role(r)),
          .tolerate_failures = 3,
          .depth = 4,
          .tolerate_timeouts = r.maybe(5U),
          .on_fail = a_consequence(r)};
}

inline config::track a_track() {
  return {.http = "http",
          .tcp = "tcp",
          .command = {"command"},
          .interface = "eth0",
          .interval = 3s,
          .timeout = 4s,
          .fall = 5,
          .rise = 6,
          .weight = -7};
}

inline config::resource a_resource(sample_round r) {
  using enum config::twice_policy;
  return {.name = db,
          .agent = {.standard = "ocf", .provider = "provider", .type = "type"},
          .params = {{"name", "value"}, {"password", config::secret_reference("secret")}},
          .start_timeout = 1s,
          .stop_timeout = 2s,
          .promote_timeout = 3s,
          .demote_timeout = 4s,
          .monitors = {a_monitor(r)},
          .clone = r.maybe(a_clone(r)),
          .promotable =
              r.maybe(config::promotable_options{.max = 3, .node_max = 2, .score = 4, .failure_threshold = 5}),
          .target = a_role(r),
          .managed = r.is(1),
          .priority = 5,
          .stickiness = r.maybe(score{6}),
          .failure_threshold = 7,
          .failure_timeout = r.maybe(8s),
          .accepts = {a_proof(r)},
          .on_fail = {{an_action(r), a_consequence(r)}},
          .migrate = 9s,
          .uses = {{"cpu", 10}},
          .on_twice = r.maybe(r.of({keep, restart, stop, block})),
          .any_health = r.is(2),
          .critical = r.is(3),
          .numbered = r.maybe(config::instance_number{.number = 2, .max = 4, .node_max = 3}),
          .check = r.maybe(config::health_check{
              .http = "http", .tcp = "tcp", .command = {"check"}, .timeout = 11s, .only_in = a_role(r)}),
          .clone_id = "clone",
          .shared = {"shared"},
          .tracks = {a_track()},
          .drill = r.maybe(config::drill_test{.command = {"drill"}, .timeout = 12s})};
}

inline config::fence_device a_device(sample_round r) {
  return {.name = pdu,
          .agent = "agent",
          .targets = {n1},
          .plugs = {{n2, "plug"}},
          .params = {{"name", "value"}},
          .reboot = r.is(1),
          .level = 3,
          .retries = 4,
          .timeout = 5s,
          .budget = 6s,
          .proves = r.of({config::proof_kind::power, config::proof_kind::storage}),
          .site = "site",
          .shared_plugs = r.is(2)};
}

inline config::alert an_alert(sample_round r) {
  using enum config::alert_severity;
  return {.name = config::alert_name{"alert"},
          .program = "program",
          .url = "url",
          .recipients = {"recipient"},
          .events = {an_alert_event(r)},
          .params = {{"name", "value"}},
          .timestamp_format = "%s",
          .timeout = 1s,
          .min_severity = r.of({info, warning, critical}),
          .fold_repeats = 2s,
          .ca_file = "ca",
          .proxy = "proxy",
          .format = r.of({config::alert_format::json, config::alert_format::slack}),
          .user = "user"};
}

inline void add_constraints(config::cluster& c, sample_round r) {
  using enum config::order_kind;
  using enum config::ticket_loss;
  c.locations = {{.what = "what",
                  .node = n1,
                  .weight = score{1},
                  .where = "rack == a",
                  .score_of = "score",
                  .promoted = r.is(1),
                  .look = r.is(2)}};
  c.colocations = {{.what = "what",
                    .what_role = r.maybe(config::role::unpromoted),
                    .with = "with",
                    .with_role = r.maybe(a_role(r)),
                    .weight = score{-2},
                    .by = "by",
                    .influence = r.maybe(r.is(1))}};
  c.orders = {{.first = "first",
               .first_action = an_action(r),
               .then = "then",
               .then_action = config::action::promote,
               .kind = r.of({mandatory, optional, serial}),
               .symmetrical = r.is(1),
               .or_first = {"or"},
               .at_least = 2}};
  c.tickets = {{.name = "ticket",
                .what = "what",
                .promoted = r.is(1),
                .on_loss = r.of({stop, freeze, fence}),
                .locations_after = 1}};
}

inline config::cluster a_cluster(sample_round r) {
  using enum config::fencing_policy;
  using enum config::placement_policy;
  using enum config::right;
  config::cluster c;
  c.name = "cluster";
  c.tolerate = 11s;
  c.restart_grace = 12s;
  c.boot_grace = 13s;
  c.late_margin = 14s;
  c.no_quorum = r.is(1) ? config::no_quorum_policy::freeze : config::no_quorum_policy::stop;
  c.mass_loss = r.is(2) ? config::mass_loss_policy::fence : config::mass_loss_policy::wait;
  c.fencing = r.of({devices, none, off});
  c.stickiness = score{15};
  c.nodes = {a_node(r)};
  c.resources = {a_resource(r)};
  c.groups = {{.name = config::group_name{"group"},
               .members = {db, web},
               .clone = r.maybe(a_clone(r)),
               .numbered = r.is(1),
               .clone_id = "clone"}};
  c.devices = {a_device(r)};
  c.alerts = {an_alert(r)};
  c.access = {{r.of({standby, maintenance, move, start, cleanup, fence, attributes}), {"alice"}}};
  c.placement = r.of({packed, spread, balanced});
  c.health = r.maybe(config::health_scores{.red = score{-2}, .yellow = score{-1}, .green = score{1}, .base = score{2}});
  c.shutdown_lock = r.maybe(16min);
  c.on_removal = r.is(3) ? config::removal_policy::release : config::removal_policy::stop;
  c.attributes = {{"name", "value"}};
  c.max_operations = 17;
  add_constraints(c, r);
  return c;
}

} // namespace troupe::frozen
