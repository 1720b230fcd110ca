// The kinds of history entries. tools/dev/update-reference writes docs/reference/events.md from these rows.
#include "messages/events/event.hpp"

#include <array>

namespace troupe::console {

namespace event_catalog {

using kind = event_kind;

struct row {
  kind is;
  std::string_view name;     // never changes after a release
  std::string_view subjects; // besides `cause`
  std::string_view meaning;
};

constexpr row entries[] = {
    // Nodes
    {kind::node_joined, "node_joined", "node, result",
     "the node came online. `reboot`: after a reboot. `started`: after a planned stop of `trouped`. `failed`: after an "
     "unexpected end of it. `ok`: otherwise, if it has joined before"},
    {kind::node_left, "node_left", "node", "the node left gracefully"},
    {kind::node_restarting, "node_restarting", "node", "the node goes offline for a planned restart"},
    {kind::node_suspected, "node_suspected", "node", "the node is unreachable, but not declared lost"},
    {kind::node_responding, "node_responding", "node", "that suspicion ended"},
    {kind::node_lost, "node_lost", "node, time_ms, result", "declared lost after this time without contact"},
    {kind::voters_changed, "voters_changed", "nodes", "the new voters"},
    {kind::token_created, "token_created", "name, value, node, time_ms",
     "a join token was created: its ID, role, node and lifetime"},
    {kind::api_token_created, "api_token_created", "name, value, time_ms",
     "an API token was created: its ID, name and lifetime"},
    {kind::token_revoked, "token_revoked", "name", "a join token or an API token was revoked"},
    {kind::node_removal_requested, "node_removal_requested", "node, request",
     "`troupe node remove` told the node to shut down"},
    {kind::evacuation_started, "evacuation_started", "node, request",
     "the evacuation of a compute host began or resumed"},
    {kind::evacuation_failed, "evacuation_failed", "node, request", "the evacuation has a new error"},
    {kind::evacuation_ended, "evacuation_ended", "node, result, request",
     "`ok`: all instances have left. `cancelled`: an operator abandoned it"},
    {kind::evacuation_cleared, "evacuation_cleared", "node, request", "the evacuated host is back in service"},
    // Fencing
    {kind::fence_requested, "fence_requested", "node", "`troupe fence`"},
    {kind::fence_request_cancelled, "fence_request_cancelled", "node", "that request was cancelled"},
    {kind::fence_started, "fence_started", "node, devices, level, nodes",
     "an attempt began. `nodes` has the node that runs it"},
    {kind::fence_failed, "fence_failed", "node, devices, result, request",
     "the attempt failed, and the node is not fenced"},
    {kind::fenced, "fenced", "node, devices, result, request", "the node is fenced. `result` says how"},
    {kind::fence_may_complete, "fence_may_complete", "node",
     "a power-off that was sent without quorum may still take effect"},
    {kind::fence_call_failed, "fence_call_failed", "node, name", "the first failed call of an attempt that goes on"},
    {kind::no_power_off_sent, "no_power_off_sent", "node, name",
     "an interrupted attempt had sent no power-off, so actions on the node need not wait"},
    {kind::plug_distrusted, "plug_distrusted", "node, name", "the node's plug was found to be wrong"},
    {kind::plug_trusted, "plug_trusted", "node, name", "the node's plug is used again"},
    {kind::supply_seen_on, "supply_seen_on", "node, name",
     "the plug of a redundant power supply was read as on for the first time"},
    {kind::powered_on, "powered_on", "node, name", "the power-on after fencing succeeded"},
    {kind::power_on_failed, "power_on_failed", "node, name", "the power-on after fencing failed"},
    {kind::power_on_cancelled, "power_on_cancelled", "node, name", "the power-on is no longer retried"},
    {kind::storage_access_requested, "storage_access_requested", "node", "unfencing began"},
    {kind::storage_access_granted, "storage_access_granted", "node", "unfencing succeeded"},
    {kind::storage_access_failed, "storage_access_failed", "node", "unfencing failed"},
    // Virtual IPs
    {kind::address_lease_lapsed, "address_lease_lapsed", "node, nodes",
     "the voter in `nodes` has stopped granting the node's lease"},
    {kind::address_lease_resumed, "address_lease_resumed", "node, nodes",
     "the voter in `nodes` grants the lease again"},
    {kind::address_lease_expired, "address_lease_expired", "node, nodes, time_ms, result",
     "the lease of this length has lapsed at a majority of the voters, in `nodes`. The node is not fenced"},
    {kind::address_released, "address_released", "resource, node", "part: the address may start on another node"},
    {kind::address_lease_confirmed, "address_lease_confirmed", "node",
     "the node has removed its released addresses, or its firewall matches a changed lease"},
    {kind::address_tracking, "address_tracking", "node",
     "the node's tracking results changed. `parts` has all conditions that are failed now"},
    {kind::addresses_served, "addresses_served", "node", "the node reports the addresses in `parts`, which it serves"},
    {kind::addresses_observed, "addresses_observed", "node, nodes",
     "`node` is cut off, and its peer sees that it serves the addresses in `parts`"},
    {kind::address_served, "address_served", "resource, node, time_ms",
     "part: the address is served there. `time_ms`: how long nobody served it"},
    {kind::track_failed, "track_failed", "resource, node", "part: a `track` of the address has failed"},
    {kind::carrier_lost, "carrier_lost", "resource, node", "part: the interface of the address has no carrier"},
    // Resources
    {kind::placement, "placement", "", "the scheduler made the decisions in `parts`"},
    {kind::resource_placed, "resource_placed", "resource, nodes, promoted",
     "part: where the resource should run. No `nodes`: nowhere"},
    {kind::action_requested, "action_requested", "action, resource, instance, node, nodes",
     "the node is told to run the action. `nodes` has the destination of a live migration"},
    {kind::action_cancel_requested, "action_cancel_requested", "resource, instance, node, request",
     "the action is no longer needed"},
    {kind::report, "report", "node", "the node sent the results in `parts`"},
    {kind::action_result, "action_result", "action, resource, instance, node, nodes, result, exit_code, request",
     "part: an action ended. `action` is omitted if this node's history lacks the request"},
    {kind::probe_result, "probe_result", "resource, instance, node, result, exit_code", "part: a probe ended"},
    {kind::monitor_result, "monitor_result", "resource, instance, node, result, exit_code",
     "part: the result of a recurring monitor changed"},
    {kind::reload_result, "reload_result", "resource, instance, node, result, exit_code",
     "part: `reload-agent` ended, `ok` or `failed`"},
    {kind::check_pending, "check_pending", "resource, instance, node",
     "part: the first attempt of a health check that an instance waits for has failed"},
    {kind::check_result, "check_result", "resource, instance, node, action, result, exit_code",
     "part: that wait ended, `ok` or `failed`"},
    {kind::launch_fault, "launch_fault", "node", "part: the node cannot launch agents"},
    {kind::monitors_late, "monitors_late", "node, resource",
     "part: monitors wait too long for their turn. The first resource is named"},
    {kind::host_healthy, "host_healthy", "node", "part: neither `launch_fault` nor `monitors_late` applies any more"},
    {kind::notify_started, "notify_started", "resource, action", "clone notifications begin"},
    {kind::notify_result, "notify_result", "resource, instance, node, request, result",
     "part: a clone instance was notified. `result` is set only if the notification after a demotion has failed"},
    {kind::notify_pre_done, "notify_pre_done", "resource, request", "the notifications before the actions have ended"},
    {kind::notify_actions_done, "notify_actions_done", "resource, request", "the actions have ended"},
    {kind::notify_post_done, "notify_post_done", "resource, request", "the notifications after the actions have ended"},
    // Requests
    {kind::config_changed, "config_changed", "request, name, value, node, resource, devices",
     "a new configuration. The `index` is its version. `request`: the operation that made it. Each part has a section "
     "in "
     "`name`, `added`, `removed` or `changed` in `value`, and the changed keys in `cause`"},
    {kind::standby_on, "standby_on", "node, name", "standby was requested for the node, or for the site in `name`"},
    {kind::standby_off, "standby_off", "node, name", "that standby ended"},
    {kind::maintenance_on, "maintenance_on", "name, node, resource",
     "maintenance began. `name` repeats the node or resource. No subject: the whole cluster"},
    {kind::maintenance_off, "maintenance_off", "name, node, resource", "that maintenance ended"},
    {kind::target_role_set, "target_role_set", "resource, result", "`troupe start`, `troupe stop` and the like"},
    {kind::target_role_cleared, "target_role_cleared", "resource", "that request ended"},
    {kind::move_requested, "move_requested", "resource, node", "`troupe move`"},
    {kind::move_cleared, "move_cleared", "resource, node", "`troupe unmove`"},
    {kind::ban_set, "ban_set", "resource, node, result", "`troupe ban`. `promoted`: only that role is banned"},
    {kind::ban_cleared, "ban_cleared", "resource, node, result", "the ban ended. No `node`: all bans of the resource"},
    {kind::cleanup, "cleanup", "resource, node", "`troupe cleanup`. An omitted subject means all"},
    {kind::shutdown_requested, "shutdown_requested", "", "`troupe shutdown`"},
    {kind::ticket_changed, "ticket_changed", "name, value, nodes",
     "the new state of a ticket, and the nodes that its revocation fences"},
    {kind::attributes, "attributes", "", "the changes in `parts`"},
    {kind::attribute_set, "attribute_set", "node, name, value, resource",
     "part. No `node`: a cluster attribute. `resource`: it is a promotion score"},
    {kind::attribute_removed, "attribute_removed", "node, name, resource", "part: the attribute was removed"},
    {kind::secret_set, "secret_set", "name", "part. The value is never recorded"},
    {kind::request_denied, "request_denied", "", "a request lacked permission or expired. `cause` describes it"},
    // Operations
    {kind::operation_requested, "operation_requested", "name, node, resource",
     "an operation of this kind was requested. The entry's index is its ID"},
    {kind::operation_step, "operation_step", "name, node, resource, request, value", "the operation began this step"},
    {kind::operation_cancel_requested, "operation_cancel_requested", "name, node, resource, request",
     "`troupe operation cancel`"},
    {kind::operation_ended, "operation_ended", "name, node, resource, request, value",
     "its result. Another entry, such as `node_left`, can also end an operation. `troupe operation list` has all "
     "results"},
    {kind::restart_requested, "restart_requested", "resource, node", "`troupe restart`"},
    {kind::restart_cancelled, "restart_cancelled", "resource, node", "the restart was cancelled"},
    {kind::rolling_step, "rolling_step", "node, value, request", "`troupe rolling` began this step"},
    {kind::rolling_stopped, "rolling_stopped", "node, value, request", "`troupe rolling` stopped in this step"},
    {kind::rolling_ended, "rolling_ended", "request", "`troupe rolling` completed or was cancelled"},
    // The cluster
    {kind::findings_changed, "findings_changed", "node",
     "the node has published the changes of its findings in `parts`"},
    {kind::finding_raised, "finding_raised", "node, resource, name",
     "part: `name` is the kind of finding, and `cause` its text"},
    {kind::finding_cleared, "finding_cleared", "node, resource, name", "part: that finding ended"},
    {kind::sync_set_requested, "sync_set_requested", "node, resource, nodes",
     "part: the primary asks for this synchronous set"},
    {kind::replica_lag, "replica_lag", "node, resource, nodes, value",
     "part: the primary reports the replicas that follow it, and their lag"},
    {kind::position_result, "position_result", "node, resource, result, value, cause", "part: the action `position`"},
    {kind::loss_accepted, "loss_accepted", "node, resource", "`troupe promote --lose-data`"},
    {kind::copy_state, "copy_state", "node, resource, value, cause",
     "part: what a replica does with its data, such as `copying 40%`, or why it cannot follow"},
    {kind::level_raised, "level_raised", "level, cause",
     "`troupe raise-level`, or the automatic raise after an upgrade"},
    {kind::clocks_measured, "clocks_measured", "time_ms", "how far the system clocks are ahead of cluster time"},
    {kind::clock_skew, "clock_skew", "node, time_ms", "part: how far this clock is ahead of the others"},
    {kind::cluster_recovered, "cluster_recovered", "", "`troupe recover`"},
    {kind::log_forked, "log_forked", "node, result",
     "`failed`: the node's log forked (split brain). `ok`: the warning was cleared"},
    {kind::watchdog_renewed, "watchdog_renewed", "node, time_ms", "a routine entry, which only the simulator shows"},
    {kind::timer_expired, "timer_expired", "", "a routine entry, which only the simulator shows"},
    {kind::quorum_regained, "quorum_regained", "time_ms", "a routine entry, which only the simulator shows"},
    {kind::other, "other", "", "this version does not know the kind"},
};

constexpr auto names = [] {
  std::array<std::string_view, static_cast<std::size_t>(kind::copy_state) + 1> by_value{};
  for (const auto& each : entries) by_value.at(static_cast<std::size_t>(each.is)) = each.name;
  return by_value;
}();
static_assert(std::size(entries) == names.size() && std::ranges::count(names, std::string_view{}) == 0,
              "each kind has exactly one row");

} // namespace event_catalog

std::span<const std::string_view> value_names(event_kind) {
  return event_catalog::names;
}

} // namespace troupe::console
