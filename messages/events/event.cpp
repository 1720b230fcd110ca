#include "messages/events/event.hpp"

namespace troupe::console {

std::span<const std::string_view> value_names(event_kind) {
  static constexpr std::string_view names[] = {"other",
                                               "node_joined",
                                               "node_left",
                                               "node_restarting",
                                               "node_suspected",
                                               "node_responding",
                                               "node_lost",
                                               "config_changed",
                                               "standby_on",
                                               "standby_off",
                                               "maintenance_on",
                                               "maintenance_off",
                                               "target_role_set",
                                               "target_role_cleared",
                                               "move_requested",
                                               "move_cleared",
                                               "fence_requested",
                                               "fence_request_cancelled",
                                               "shutdown_requested",
                                               "cleanup",
                                               "placement",
                                               "resource_placed",
                                               "action_requested",
                                               "action_cancel_requested",
                                               "report",
                                               "action_result",
                                               "probe_result",
                                               "monitor_result",
                                               "notify_result",
                                               "fence_started",
                                               "fence_failed",
                                               "fence_may_complete",
                                               "fence_call_failed",
                                               "plug_distrusted",
                                               "plug_trusted",
                                               "powered_on",
                                               "power_on_failed",
                                               "power_on_cancelled",
                                               "fenced",
                                               "storage_access_requested",
                                               "storage_access_granted",
                                               "storage_access_failed",
                                               "watchdog_renewed",
                                               "voters_changed",
                                               "clocks_measured",
                                               "clock_skew",
                                               "level_raised",
                                               "request_denied",
                                               "timer_expired",
                                               "attributes",
                                               "attribute_set",
                                               "attribute_removed",
                                               "secret_set",
                                               "notify_started",
                                               "notify_pre_done",
                                               "notify_actions_done",
                                               "notify_post_done",
                                               "cluster_recovered",
                                               "ticket_changed",
                                               "log_forked",
                                               "reload_result",
                                               "evacuation_started",
                                               "evacuation_failed",
                                               "evacuation_ended",
                                               "evacuation_cleared",
                                               "token_created",
                                               "token_revoked",
                                               "node_removal_requested",
                                               "ban_set",
                                               "ban_cleared",
                                               "restart_requested",
                                               "restart_cancelled",
                                               "rolling_step",
                                               "rolling_stopped",
                                               "rolling_ended",
                                               "check_pending",
                                               "check_result",
                                               "launch_fault",
                                               "monitors_late",
                                               "host_healthy",
                                               "findings_changed",
                                               "finding_raised",
                                               "finding_cleared",
                                               "operation_requested",
                                               "operation_step",
                                               "operation_cancel_requested",
                                               "operation_ended",
                                               "address_lease_lapsed",
                                               "address_lease_resumed",
                                               "address_lease_expired",
                                               "address_released",
                                               "address_lease_confirmed",
                                               "address_tracking",
                                               "track_failed",
                                               "carrier_lost",
                                               "supply_seen_on"};
  static_assert(std::size(names) == static_cast<std::size_t>(event_kind::supply_seen_on) + 1);
  return names;
}

std::span<const std::string_view> value_names(event_action) {
  static constexpr std::string_view names[] = {"", "start", "stop", "promote", "demote", "migrate"};
  static_assert(std::size(names) == static_cast<std::size_t>(event_action::migrate) + 1);
  return names;
}

std::span<const std::string_view> value_names(event_result) {
  static constexpr std::string_view names[] = {"",        "ok",       "failed",    "not_run",    "cancelled", "stuck",
                                               "stopped", "started",  "promoted",  "unpromoted", "power",     "reboot",
                                               "storage", "watchdog", "confirmed", "assumed",    "clean"};
  static_assert(std::size(names) == static_cast<std::size_t>(event_result::clean) + 1);
  return names;
}

std::size_t weight_of(const event_data& d) {
  constexpr std::size_t fixed = 272, per_name = 32; // not sizeof: all nodes must keep the same parts
  auto bytes = fixed + d.node.text.size() + d.resource.text.size() + d.name.size() + d.value.size() + d.cause.size();
  for (const auto& device : d.devices) bytes += per_name + device.text.size();
  for (const auto* list : {&d.nodes, &d.promoted})
    for (const auto& node : *list) bytes += per_name + node.text.size();
  return bytes;
}

std::size_t weight_of(const std::vector<event_data>& parts) {
  std::size_t bytes = 0;
  for (const auto& part : parts) bytes += weight_of(part);
  return bytes;
}

void limit_parts(event& e, std::size_t& bytes) {
  bytes += weight_of(e.parts);
  if (bytes <= max_answer_parts_bytes) return;
  e.parts_left_out += static_cast<std::uint32_t>(e.parts.size());
  e.parts.clear();
}

} // namespace troupe::console
