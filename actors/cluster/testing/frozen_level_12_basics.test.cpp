// Logs of level 12 with failures, fencing, operations and address leases. Their digests must stay.
#include "actors/cluster/testing/golden_log.hpp"

namespace troupe::cluster::frozen_12_basics_test {

using namespace golden;
using level_12 = golden_log<12>;

TEST_CASE("level 12: health checks after starts, promotions, reloads and probes") {
  auto checked = three_nodes();
  for (auto& r : checked.resources)
    r.check = config::health_check{.http = {}, .tcp = "127.0.0.1:1", .command = {}, .only_in = {}};
  level_12 c(checked);
  c.step(c.started("db", "n1"));
  c.step(c.check_ends("db", "n1", check_result::pending));
  c.step(c.check_ends("db", "n1", check_result::passed));
  c.step(c.started("redis", "n2"));
  c.step(c.check_ends("redis", "n2", check_result::passed));
  c.step(c.perform(config::action::promote, "redis", "n2"));
  c.step(c.check_ends("redis", "n2", check_result::failed));
  c.step(c.set_size("2"));
  c.step(c.report("n1", {command::reloaded{db, 0, c.s.index()}}));
  c.step(c.check_ends("db", "n1", check_result::failed));
  c.step(c.probe("n3", "redis", finding::started));
  CHECK(c.log_digest() == "4533d429");
}

TEST_CASE("level 12: probes after a failure, and its expiry with the definition") {
  level_12 c;
  for (const auto policy : {consequence::usual, consequence::block, consequence::fence})
    for (const auto found : {finding::started, finding::failed, finding::not_held}) {
      if (c.held("db", "n1") == nullptr) c.step(c.started("db", "n1"));
      c.step(c.monitor_fails(policy));
      c.step(c.join("n1"));
      c.step(c.probe("n1", "db", found));
    }
  c.step(c.perform(config::action::start, "redis", "n2", act_end::failed));
  c.step(c.stopped("redis", "n2"));
  auto fixed = on_one_pdu();
  fixed.resources[1].params["port"] = "6380";
  c.step(reconfigure(c, fixed));
  CHECK(c.s.find(failure_key{redis, n2}) == nullptr);
  CHECK(c.log_digest() == "19f165f5");
}

TEST_CASE("level 12: stop retries, lost starts and debug starts") {
  level_12 c;
  c.step(c.started("db", "n1"));
  for (const auto end : {act_end::failed, act_end::failed, act_end::stuck, act_end::ok})
    c.step(c.stopped("db", "n1", end));
  c.step(c.start("db", "n1"));
  c.step(c.lose("n1"));
  c.step(c.attempt("n1"));
  c.step(c.prove("n1"));
  c.step(c.start("db", "n3"));
  c.step(c.join("n3", 2));
  c.step(c.probe("n3", "db"));
  c.step(c.operator_says(
      command::act{.at = script::cell("db", "n2"), .session = c.session("n2"), .debug = command::debug_mode::output}));
  c.step(c.done("db", "n2", act_end::failed, 1));
  c.step(c.stopped("db", "n2", act_end::failed));
  CHECK(c.log_digest() == "41ef45f2");
}

TEST_CASE("level 12: a change during a migration, and a join during a shutdown") {
  auto migrating = three_nodes();
  migrating.resources[0].migrate = 5min;
  level_12 c(migrating);
  c.step(c.started("db", "n1"));
  c.step(c.migrate("db", "n1", "n2"));
  c.step(c.set_size("2"));
  c.step(c.done("db", "n1"));
  c.step(c.started("db", "n2"));
  c.step(c.lose("n3"));
  c.step(c.set(kind::shutdown, ""));
  c.step(c.join("n3", 2));
  c.step(c.say(command::directive{.kind = kind::shutdown}, "n2"));
  CHECK(c.log_digest() == "85cd6a74");
}

TEST_CASE("level 12: the probes of a new node, and an instance of an earlier boot") {
  auto next = on_one_pdu();
  next.resources[0].accepts = {config::proof_kind::power};
  next.nodes[0].always_fence = true;
  level_12 c(next);
  c.step(c.started("db", "n1"));
  c.step(c.join("n1", 2));
  for (const auto* resource : {"db", "redis"}) c.step(c.probe("n1", resource));
  c.step(c.attempt("n1"), refusal::no_need);
  c.step(c.set(kind::restart, "db"), refusal::not_held);
  next.nodes.push_back(next.nodes[1]);
  next.nodes.back().name = node_name{"n4"};
  next.resources.push_back(next.resources[0]);
  next.resources.back().name = resource_name{"web"};
  c.step(reconfigure(c, next));
  for (const auto* name : {"n1", "n2", "n3"}) c.step(c.probe(name, "web"));
  c.step(c.start("web", "n2"), refusal::would_run_twice);
  c.step(c.join("n4"));
  c.step(c.probe("n4", "web"));
  c.step(c.start("web", "n2"));
  CHECK(c.log_digest() == "88b38681");
}

TEST_CASE("level 12: host status, findings, alerts and attributes") {
  auto alerting = three_nodes();
  auto& alert = alerting.alerts.emplace_back();
  alert.name = config::alert_name{"log"};
  alert.program = "/bin/true";
  alert.events = {config::alert_event::node, config::alert_event::fencing, config::alert_event::resource};
  alert.timeout = 10s;
  level_12 c(alerting);
  const command::published_finding problem{
      .kind = "device-unusable", .node = n1, .level = command::finding_level::warning};
  c.step(c.say(
      command::report{n1, c.session("n1"), c.node("n1").reports + 1, {}, command::host_status{"no memory", {db}, 1}}));
  for (const auto source : {command::finding_source::devices, command::finding_source::cluster})
    c.step(c.say(command::findings_changed{n1, c.session("n1"), source, {problem}}));
  c.step(c.say(command::attribute_delayed{n1, "pingd", command::delayed_value{"0", 5s}}));
  c.step(c.say(command::attribute_delayed{n1, "pingd", command::delayed_value{"0", 25h}}), refusal::too_large);
  c.step(c.lose("n1"));
  c.step(c.say(command::findings_changed{n2, c.session("n2"), command::finding_source::cluster, {}, {problem}}, "n2"));
  command::attributes many;
  many.items.assign(1024, {n2, lifetime::forever, "rack", "a"});
  c.step(c.operator_says(many));
  many.items.push_back(many.items.front());
  c.step(c.operator_says(many), refusal::too_large);
  CHECK(c.log_digest() == "a07188c3");
}

TEST_CASE("level 12: wrong plugs and pending power-ons") {
  level_12 c;
  c.step(c.started("db", "n1"));
  c.step(c.plug_of_n1(plug_event::reads_off, c.node("n1").boot));
  const auto distrusted = c.s.index();
  c.step(c.lose("n1"));
  c.step(c.attempt("n1"));
  c.step(c.plug_of_n1(plug_event::call_failed, c.attempt_id("n1")));
  c.step(c.prove("n1"), refusal::proof_not_accepted);
  c.step(c.plug_of_n1(plug_event::reads_on, distrusted));
  c.step(c.prove("n1"));
  c.step(c.plug_of_n1(plug_event::power_on_failed, {}));
  c.step(c.plug_of_n1(plug_event::powered_on, {}));
  c.step(c.join("n1", 2));
  c.step(c.operator_says(command::directive{.kind = kind::fence, .subject = "n1", .boot = c.node("n1").boot}));
  c.step(c.attempt("n1"));
  c.step(c.plug_of_n1(plug_event::survived_off, c.node("n1").boot));
  c.step(c.lose("n3"));
  c.step(c.join("n3"));
  CHECK(c.log_digest() == "46a23def");
}

TEST_CASE("level 12: claims, a restore conflict and orphans") {
  level_12 c(with_site_and_group());
  c.step(c.started("db", "n1"));
  c.step(c.monitor_fails(consequence::standby));
  c.step(c.join_at_level("n3"));
  c.step(c.set(kind::standby, "n1"));
  c.step(c.operator_says(command::cleanup{db, n1}));
  c.step(c.set(kind::standby, "n1", true));
  const command::config_set restore{
      .configuration = with_site_and_group(),
      .restored = {{{.kind = kind::target_role, .subject = "db", .role = config::role::started}}, {}, c.s.index()}};
  c.step(c.set(kind::target_role, "db"));
  c.step(c.operator_says(restore), refusal::stale_if);
  c.step(c.set(kind::target_role, "app"));
  c.step(c.operator_says(command::directive{.kind = kind::ban, .subject = "app", .node = n2}));
  c.step(reconfigure(c, three_nodes()));
  c.step(reconfigure(c, with_site_and_group()));
  CHECK(c.log_digest() == "fa9d878d");
}

TEST_CASE("level 12: a node leaves and is removed") {
  level_12 c;
  c.step(c.request(operations::leave{n3}));
  c.step(c.advance({.step = operations::leave_progress{operations::leave_step::drain, c.session("n3")},
                    .effects = {operations::claim{operations::claim_kind::standby, "n3"}},
                    .reserved = operations::reservation{{n3}},
                    .relies_on = {n1, n2},
                    .timeout = 1min}));
  c.step(c.say(command::node_removal{n2, c.session("n2")}, "n1", "alice"), refusal::few_voters);
  c.step(c.advance(
      {.effects = {operations::shut_down{n3, c.session("n3")}}, .waits_for = operations::cause{"stopping", n3}}));
  c.step(c.say(command::node_left{n3, c.session("n3")}, "n3"));
  c.step(c.request(operations::remove_node{n1}));
  CHECK(c.operation().result.value().how == operations::ending::refused);
  c.step(c.request(operations::remove_node{n3}));
  auto pair = three_nodes();
  pair.nodes.pop_back();
  c.step(c.advance({.step = operations::removal_progress{operations::removal_step::release_vote}},
                   command::config_set{c.s.version_of(configuration_key{}), pair}));
  c.step(c.say(command::voters_elected{{{n1, journal_id{1}}, {n2, journal_id{2}}}}));
  CHECK(c.operation().result.value().how == operations::ending::succeeded);
  CHECK(c.log_digest() == "739fdb86");
}

TEST_CASE("level 12: a rolling update") {
  using enum operations::rolling_event;
  level_12 c;
  c.step(c.request(operations::rolling_update{.expect_reboot = true, .client_pid = 7}));
  c.step(c.advance({.step = c.operation().step}));
  c.step(c.client_reports(logged_in));
  auto progress = std::get<operations::rolling_update_progress>(c.operation().step);
  progress.step = command::rolling_step::command;
  c.step(c.advance({.step = progress,
                    .effects = {operations::claim{operations::claim_kind::standby, "n2"}},
                    .reserved = operations::reservation{{n2}}}));
  c.step(c.client_reports(starting));
  c.step(c.client_reports(succeeded));
  c.step(c.say(command::node_left{n2, c.session("n2")}, "n2"));
  c.step(c.join("n2", 2));
  c.step(c.cancel());
  c.step(c.client_reports(released));
  CHECK(c.log_digest() == "7a9b3d05");
}

TEST_CASE("level 12: restarts") {
  level_12 c;
  c.step(c.started("db", "n1"));
  c.step(c.request(operations::restart{"db"}));
  auto progress = std::get<command::restart_progress>(c.operation().step);
  progress.remaining.at(0).due = true;
  c.step(c.advance({.step = progress}));
  c.step(c.stopped("db", "n1"));
  c.step(c.started("db", "n1"));
  c.step(c.cancel());
  c.step(c.set(kind::restart, "db"));
  c.step(c.lose("n1"));
  CHECK(c.log_digest() == "360fe9e1");
}

TEST_CASE("level 12: a switchover") {
  level_12 c;
  for (const auto* name : {"n1", "n2"}) c.step(c.started("redis", name));
  c.step(c.perform(config::action::promote, "redis", "n1"));
  c.step(c.say(command::attributes{
      {{n1, lifetime::reboot, "master-redis", "10"}, {n2, lifetime::reboot, "master-redis", "9"}}}));
  c.step(c.request(operations::switchover{"redis", n1, n2}));
  c.step(c.advance({.step = operations::switchover_progress{.phase = operations::switchover_phase::moving,
                                                            .resources = {{redis, true, 1, {n2}}},
                                                            .primaries = {{redis, n1, n2, 10, 9}}},
                    .effects = {operations::claim{operations::claim_kind::ban, "redis", n1, config::role::promoted}}}));
  c.step(c.perform(config::action::demote, "redis", "n1"));
  c.step(c.perform(config::action::promote, "redis", "n2"));
  auto progress = std::get<operations::switchover_progress>(c.operation().step);
  progress.scores = operations::score_exchange::due;
  c.step(c.advance({.step = progress}));
  c.step(c.advance({.result = operations::final_result{operations::ending::timed_out, {}, true}}));
  c.step(c.operator_says(command::cleanup{}));
  CHECK(c.log_digest() == "8f7babe1");
}

TEST_CASE("level 12: the revocation of a ticket") {
  auto ticketed = on_one_pdu();
  ticketed.tickets = {{"site", "db", false, config::ticket_loss::fence},
                      {"site", "redis", false, config::ticket_loss::freeze}};
  level_12 c(ticketed);
  const command::ticket_set grant{"site", command::ticket_state::granted};
  c.step(c.operator_says(grant));
  c.step(c.started("db", "n1"));
  c.step(c.started("redis", "n2"));
  c.step(c.request(operations::revoke_ticket{"site"}));
  c.step(c.operator_says(grant));
  c.step(c.request(operations::revoke_ticket{"site", {n1}}));
  c.step(c.stopped("db", "n1"));
  c.step(c.cancel());
  CHECK(c.log_digest() == "92da4b36");
}

TEST_CASE("level 12: address leases and tracking") {
  auto tracked = address_cluster();
  tracked.resources[0].tracks = {http_track()};
  level_12 c(tracked);
  const auto confirm = [&](const char* name) {
    confirm_lease(c, name);
    return c.last.answer.refused;
  };
  c.step(report_tracking(c, "n1", "vip", {address::verdict::holds, address::verdict::falling}));
  c.step(c.started("vip", "n1"));
  c.step(c.set(kind::maintenance, "n1"));
  c.step(c.set(kind::maintenance, "n1", true));
  c.step(confirm("n1"));
  c.step(report_lapse(c, "n2", "n1"));
  c.step(c.start("vip", "n2"), refusal::would_run_twice);
  c.step(c.lose("n1"));
  c.step(report_lapse(c, "n3", "n1"));
  c.step(c.started("vip", "n2"));
  c.step(c.join("n1"));
  c.step(confirm("n1"));
  c.step(c.probe("n3", "vip", finding::started));
  c.step(c.say(command::voters_elected{{{n2, journal_id{2}}}}));
  c.step(confirm("n2"));
  c.step(c.stopped("vip", "n2"));
  CHECK(c.log_digest() == "ac9d200d");
}

} // namespace troupe::cluster::frozen_12_basics_test
