#include "tests/simulated/requests/states.hpp"

#include "messages/config/virtual_ip.hpp"
#include "tools/sim/alternatives.hpp"
#include "tools/sim/machines/replicating_agent.hpp"

namespace troupe::sim::request_matrix {

namespace states {

using command::directive_kind;

// A dry run and its request both fit into a step that takes this long.
constexpr duration long_step = 8s;

void direct(test_cluster& c, command::directive d) {
  c.require(console::order{std::move(d)});
}

void begin(test_cluster& c, operations::request what, const node_name& avoided = {}) {
  c.require(console::order{command::operation_requested{std::move(what)}}, avoided);
}

void slow_down_start(test_cluster& c) {
  c.strike(faults::agent_slow{{}, "app", "start", long_step});
}

void await_start(test_cluster& c) {
  c.await("the start of app", [&] { return c.is_starting("app"); });
  c.pass(1s); // the other resources arrive
}

void leave_last_node(test_cluster& c) {
  const auto node = c.shape().last_full_node();
  begin(c, operations::leave{node});
  c.await("the end of the daemon", [&] { return !c.has_daemon(node); });
  c.settle();
}

void break_fence_device(test_cluster& c) {
  c.strike(faults::fence_fails{{busy_node}});
}

void begin_failing_fence_test(test_cluster& c) {
  break_fence_device(c);
  c.require(console::fence{busy_node, {}, "test"}, busy_node);
  c.pass(2s);
}

void unplug_last_node(test_cluster& c) {
  c.strike(faults::fence_fails{{c.shape().last_full_node()}});
  c.strike(faults::power_loss{c.shape().last_full_node(), true});
  c.settle();
}

void crash_app(test_cluster& c) {
  slow_down_start(c);
  c.strike(faults::service_dies{busy_node, "app"});
  await_start(c);
}

void crash_app_and_fail_start(test_cluster& c) {
  c.strike(faults::agent_fails{{busy_node}, "app", "start"});
  crash_app(c);
}

void await_health_check(test_cluster& c) {
  c.strike(faults::service_dies{busy_node, "app"});
  c.await("the start of app", [&] { return c.runs("app", busy_node) && !c.is_starting("app"); });
}

void end_maintenance(test_cluster& c) {
  direct(c, {directive_kind::maintenance});
  c.pass(2s);
  c.strike(faults::agent_slow{{}, "", "monitor", 3s}, 1s); // the probes
  direct(c, {directive_kind::maintenance, "", true});
}

// The lost node owes its probes, so no resource can start. A pair has no quorum to end the maintenance.
void lose_node_in_maintenance(test_cluster& c) {
  direct(c, {directive_kind::maintenance});
  unplug_last_node(c);
  if (c.shape().machines() > 2) direct(c, {directive_kind::maintenance, "", true});
  c.settle();
}

void set_directives(test_cluster& c) {
  direct(c, {directive_kind::standby, c.shape().last_full_node().text});
  direct(c, {directive_kind::maintenance, "cache"});
  direct(c, {directive_kind::target_role, "billing", false, config::role::stopped});
  direct(c, {.kind = directive_kind::move, .subject = "web", .to = busy_node});
  direct(c, {.kind = directive_kind::ban, .subject = "vip", .node = tape_node});
  c.require(console::order{command::token_created{token_key, {}, 1h}});
  c.settle();
}

void await_evacuation(test_cluster& c) {
  const auto node = c.shape().last_full_node();
  auto next = c.log().config();
  std::ranges::find(next.nodes, node, &config::node::name)->evacuate = true;
  c.require(console::order{command::config_set{c.log().config_version(), next}});
  c.strike(faults::power_loss{node});
  c.await("the evacuation", [&] { return c.log().find(cluster::evacuation_key{node}) != nullptr; });
  c.settle();
}

std::vector<node_name> spare_nodes(const test_cluster& c) {
  auto nodes = machine_names(c.shape().full_nodes);
  std::erase(nodes, busy_node);
  return nodes;
}

void let_replicas_lag(test_cluster& c) {
  for (const auto& node : spare_nodes(c)) c.let_db_lag(node);
  c.pass(15s); // their monitors
}

// The replicas of sql have restarted, and its last primary may not be promoted again.
void leave_no_complete_replica(test_cluster& c) {
  auto next = c.log().config();
  auto sql = *c.log().resource("db");
  sql.name = resource_name{"sql"};
  sql.agent.type = replicating_agent;
  sql.params.clear();
  sql.promotable->by_position = true;
  next.resources.push_back(sql);
  std::ranges::sort(next.resources, {}, &config::resource::name);
  c.require(console::order{command::config_set{c.log().config_version(), next}});
  const auto set = [&] { return c.log().find(cluster::sync_set_key{sql.name}); };
  c.await("the replicas of sql", [&] { return set() != nullptr && set()->lags.size() + 1 == c.shape().full_nodes; });
  const auto primary = set()->primary;
  for (const auto& node : machine_names(c.shape().full_nodes)) {
    c.server("sql", node).receives_from = c.now() + 1min;
    if (node != primary) c.strike(faults::service_dies{node, "sql"});
  }
  c.settle();
  direct(c, {.kind = directive_kind::ban, .subject = "sql", .role = config::role::promoted, .node = primary});
  c.settle();
}

// The end of a maintenance causes probes.
void remove_software(test_cluster& c) {
  c.strike(faults::agent_missing{spare_nodes(c), "app"});
  direct(c, {directive_kind::maintenance, "web"});
  direct(c, {directive_kind::maintenance, "web", true});
  c.await("the failed probes", [&] { return c.log().all<cluster::failure_key>().size() == spare_nodes(c).size(); });
  c.settle();
}

void let_starts_die(test_cluster& c) {
  for (const auto& node : spare_nodes(c)) c.let_app_die_after_start(node);
}

void hold_at_start(test_cluster& c, operations::request what) {
  slow_down_start(c);
  begin(c, std::move(what), busy_node);
  await_start(c);
}

// One for each kind of operation. A kind without one does not compile.
void open(test_cluster& c, const operations::leave&) {
  hold_at_start(c, operations::leave{busy_node});
}
void open(test_cluster& c, const operations::remove_node&) {
  hold_at_start(c, operations::remove_node{busy_node});
}
void open(test_cluster& c, const operations::restart&) {
  hold_at_start(c, operations::restart{"web"});
}
void open(test_cluster& c, const operations::switchover&) {
  hold_at_start(c, operations::switchover{"web", {}, tape_node});
}
void open(test_cluster& c, const operations::rolling_update&) {
  c.set_patch_time(long_step);
  begin(c, operations::rolling_update{.nodes = {busy_node}, .expect_reboot = true}, busy_node);
  c.await("the patch", [&] { return c.is_patching(); });
}
void open(test_cluster& c, const operations::revoke_ticket&) {
  c.strike(faults::agent_slow{{}, "billing", "stop", long_step});
  c.strike(faults::fence_fails{{busy_node}}, long_step / 2);
  begin(c, operations::revoke_ticket{ticket_name, {busy_node}}, busy_node);
  c.pass(500ms);
}

void begin_failing_switchover(test_cluster& c) {
  c.strike(faults::agent_fails{{tape_node}, "app", "start"});
  open(c, operations::switchover{});
}

void overlap_maintenances(test_cluster& c) {
  direct(c, {directive_kind::maintenance, busy_node.text});
  direct(c, {directive_kind::maintenance, "web"});
  c.strike(faults::service_dies{busy_node, "app"});
  c.pass(15s); // its monitor
}

void revoke_ticket(test_cluster& c) {
  c.require(console::order{command::ticket_set{ticket_name, command::ticket_state::standby}});
  c.settle();
}

auto after_request(command::directive d) {
  return [d](test_cluster& c) {
    direct(c, d);
    c.settle();
  };
}

void fail_all_starts(test_cluster& c) {
  c.strike(faults::agent_fails{{}, "fs", "start"});
  c.strike(faults::service_dies{busy_node, "fs"});
  c.pass(1min);
}

void unplug_busy_node(test_cluster& c) {
  break_fence_device(c);
  c.strike(faults::power_loss{busy_node, true});
  c.settle();
}

void lose_tape_node(test_cluster& c) {
  c.strike(faults::power_loss{tape_node, true});
  c.pass(30s);
}

// Two nodes without fence devices have one voter. The address stays on both sides.
void split_plain_pair(test_cluster& c) {
  auto address = *c.log().resource("vip");
  config::cluster bare;
  bare.name = c.log().config().name;
  bare.nodes = c.log().config().nodes;
  c.require(console::order{command::config_set{c.log().config_version(), bare}});
  c.settle();
  address.agent = config::address_agent();
  address.params["ip"] = "198.51.100.10/24";
  address.pair_failover = true;
  bare.resources = {address};
  bare.locations = {{"vip", tape_node, score{100}}};
  c.require(console::order{command::config_set{c.log().config_version(), bare}});
  c.pass(20s);
  c.strike(faults::partition{{busy_node}, {tape_node}});
  c.pass(20s);
}

} // namespace states

std::vector<cluster_state> cluster_states() {
  using namespace states;
  std::vector<cluster_state> all{
      {"healthy", [](test_cluster&) {}},
      {"a node has left", leave_last_node},
      {"a fence device is broken", break_fence_device},
      {"a fence test is failing", begin_failing_fence_test},
      {"a lost node is unfenceable", unplug_last_node},
      {"a start is in progress", crash_app, true},
      {"a start will fail", crash_app_and_fail_start, true, true},
      {"a health check is pending", await_health_check, true},
      {"just after maintenance", end_maintenance},
      {"a node was lost in maintenance", lose_node_in_maintenance},
      {"directives are active", set_directives},
      {"an evacuation is pending", await_evacuation},
      {"a switchover will fail", begin_failing_switchover, true, true},
      {"the replicas lag", let_replicas_lag},
      {"software is missing", remove_software, false, true, true},
      {"a start will die", let_starts_die, false, true, true},
  };
  for (const auto& kind : alternatives_of<operations::request>()) {
    auto enter = [&kind](test_cluster& c) {
      std::visit([&](const auto& each) { states::open(c, each); }, kind);
      c.await("an open operation", [&] { return c.open_operation() != nullptr; });
    };
    all.push_back({std::string(operations::kind_of(kind)) + " is open", enter, true});
  }
  all.push_back({"no replica is complete", leave_no_complete_replica});
  return all;
}

std::vector<cluster_state> explained_states() {
  using namespace states;
  auto all = cluster_states();
  all.append_range(std::vector<cluster_state>{
      {"two maintenances overlap", overlap_maintenances},
      {"a ticket is missing", revoke_ticket},
      {"the only node is in standby", after_request({directive_kind::standby, tape_node.text})},
      {"the only node is banned", after_request({.kind = directive_kind::ban, .subject = "tape", .node = tape_node})},
      {"the only node is lost", lose_tape_node},
      {"a dependency is stopped", after_request({directive_kind::target_role, "db", false, config::role::stopped})},
      {"every start fails", fail_all_starts},
      {"the busy node is unfenceable", unplug_busy_node},
      {"a pair is split", split_plain_pair},
  });
  return all;
}

} // namespace troupe::sim::request_matrix
