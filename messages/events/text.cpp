#include "messages/events/text.hpp"

#include "messages/console/console.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace event_text {

std::string instance_of(const event_data& d) {
  return d.instance == 0 ? d.resource.text : fmt::format("{}:{}", d.resource.text, d.instance);
}

std::string exit_code_of(const event_data& d) {
  return d.exit_code == 0 ? "" : fmt::format(" (exit code {})", d.exit_code);
}

std::string offset_of(const event_data& d) {
  return fmt::format("{} s {}", std::abs(d.time.count() / 1000), d.time.count() < 0 ? "behind" : "ahead of");
}

std::string placed(const event_data& d) {
  if (d.nodes.empty()) return d.resource.text + " not assigned to any node";
  auto text = d.resource.text + " assigned to " + join_names(d.nodes);
  return d.promoted.empty() ? text : text + " (to be promoted on " + join_names(d.promoted) + ")";
}

// "start of site on n2"
std::string action_noun(const event_data& d) {
  if (d.action == event_action::migrate)
    return fmt::format("live migration of {} from {} to {}", instance_of(d), d.node.text, join_names(d.nodes));
  auto action =
      d.action == event_action::none ? fmt::format("action {}", d.request.value) : std::string(value_name(d.action));
  return fmt::format("{} of {} on {}", action, instance_of(d), d.node.text);
}

struct verb {
  std::string_view ongoing, finished;
};

std::optional<verb> verb_of(event_action action) {
  switch (action) {
  case event_action::start: return verb{"starting", "started"};
  case event_action::stop: return verb{"stopping", "stopped"};
  case event_action::promote: return verb{"promoting", "promoted"};
  case event_action::demote: return verb{"demoting", "demoted"};
  default: return std::nullopt;
  }
}

std::string requested(const event_data& d) {
  auto forms = verb_of(d.action);
  return forms ? fmt::format("{} {} on {}", forms->ongoing, instance_of(d), d.node.text)
               : "beginning " + action_noun(d);
}

std::string action_ended(const event_data& d) {
  auto forms = verb_of(d.action);
  switch (d.result) {
  case event_result::ok:
    if (forms) return fmt::format("{} {} on {}", instance_of(d), forms->finished, d.node.text);
    return action_noun(d) + (d.action == event_action::migrate ? ": source side completed" : " completed");
  case event_result::cancelled: return action_noun(d) + " was cancelled";
  case event_result::stuck: return action_noun(d) + " timed out and cannot be killed";
  default:
    if (!forms) return action_noun(d) + " failed" + exit_code_of(d);
    return fmt::format("{} failed to {} on {}{}", instance_of(d), value_name(d.action), d.node.text, exit_code_of(d));
  }
}

std::string probed(const event_data& d) {
  if (d.result == event_result::failed)
    return fmt::format("probe: {} has failed on {}{}", instance_of(d), d.node.text, exit_code_of(d));
  return fmt::format("probe: {} is {} on {}", instance_of(d),
                     d.result == event_result::started ? "running" : value_name(d.result), d.node.text);
}

std::string fencing_started(const event_data& d) {
  auto text = fmt::format("fencing of {} started by {}", d.node.text, join_names(d.nodes));
  if (!d.devices.empty()) text += " using " + join_names(d.devices);
  constexpr std::uint32_t first_fencing_level = 1;
  return d.level > first_fencing_level ? fmt::format("{} (fencing level {})", text, d.level) : text;
}

std::string_view fenced_how(event_result how) {
  switch (how) {
  case event_result::reboot: return "fenced by a reboot";
  case event_result::storage: return "fenced from shared storage";
  case event_result::watchdog: return "fenced by its watchdog";
  case event_result::confirmed: return "confirmed off by an operator";
  case event_result::assumed: return "assumed to be off without fencing";
  default: return "fenced";
  }
}

std::string joined(const event_data& d) {
  switch (d.result) {
  case event_result::reboot: return d.node.text + " rejoined after a reboot";
  case event_result::started: return d.node.text + " rejoined after a planned stop of trouped";
  case event_result::failed: return "trouped on " + d.node.text + " restarted unexpectedly";
  case event_result::ok: return d.node.text + " rejoined the cluster";
  default: return d.node.text + " joined the cluster";
  }
}

std::string attribute_of(const event_data& d) {
  return d.node.empty() ? "cluster attribute " + d.name : "attribute " + d.name + " of " + d.node.text;
}

// "operation 12 (leave n3)". The entry of the request has no other number than its own.
std::string operation_named(const event_data& d) {
  const auto& subject = d.resource.empty() ? d.node.text : d.resource.text;
  const auto what = d.name + (subject.empty() ? "" : " " + subject);
  if (d.request == log_index{}) return "operation " + what;
  return fmt::format("operation {}{}", d.request.value, what.empty() ? "" : " (" + what + ")");
}

std::string without_cause(const event_data& d) {
  using kind = event_kind;
  const auto& node = d.node.text;
  const auto& resource = d.resource.text;
  switch (d.kind) {
  case kind::other:
  case kind::request_denied: return {};
  case kind::node_joined: return joined(d);
  case kind::node_left: return node + " left the cluster";
  case kind::node_restarting: return node + " is going offline for a planned restart";
  case kind::node_suspected: return node + " is suspected to have failed";
  case kind::node_responding: return node + " is no longer suspected";
  case kind::node_lost: return node + " is lost";
  case kind::config_changed: return d.name.empty() ? "configuration changed" : d.name + " " + d.value;
  case kind::standby_on: return "standby requested for " + (d.name.empty() ? node : "site " + d.name);
  case kind::standby_off: return "standby ended for " + (d.name.empty() ? node : "site " + d.name);
  case kind::maintenance_on: return "maintenance on for " + (d.name.empty() ? "the whole cluster" : d.name);
  case kind::maintenance_off: return "maintenance off for " + (d.name.empty() ? "the whole cluster" : d.name);
  case kind::target_role_set: return fmt::format("target role of {} set to {}", resource, value_name(d.result));
  case kind::target_role_cleared: return "target role of " + resource + " reset to the configured value";
  case kind::move_requested: return "move of " + resource + " to " + node + " requested";
  case kind::ban_set:
    return resource + (d.result == event_result::promoted ? " banned from promotion on " : " banned from ") + node;
  case kind::ban_cleared:
    return d.node.empty() ? "all bans of " + resource + " cleared"
                          : "ban of " + resource + " from " + node + " cleared";
  case kind::restart_requested: return "restart of " + resource + (d.node.empty() ? "" : " on " + node) + " requested";
  case kind::restart_cancelled: return "restart of " + resource + " cancelled";
  case kind::rolling_step: return "rolling update of " + node + ": step " + d.value;
  case kind::rolling_stopped: return "rolling update stopped at " + node + ", step " + d.value;
  case kind::rolling_ended: return "rolling update ended";
  case kind::move_cleared: return "move request for " + resource + " cleared";
  case kind::fence_requested: return "fencing of " + node + " requested";
  case kind::fence_request_cancelled: return "request to fence " + node + " cancelled";
  case kind::shutdown_requested: return "cluster shutdown requested";
  case kind::cleanup:
    return "cleanup of " + (resource.empty() ? "all resources" : resource) + (node.empty() ? "" : " on " + node);
  case kind::placement: return "resource placement changed";
  case kind::resource_placed: return placed(d);
  case kind::action_requested: return requested(d);
  case kind::action_cancel_requested: return "cancelling " + action_noun(d);
  case kind::report: return "status report from " + node;
  case kind::action_result: return action_ended(d);
  case kind::probe_result: return probed(d);
  case kind::monitor_result:
    if (d.result == event_result::ok) return "monitor: " + instance_of(d) + " is healthy on " + node;
    return "monitor: " + instance_of(d) + " failed on " + node + exit_code_of(d);
  case kind::reload_result:
    if (d.result == event_result::ok) return instance_of(d) + " reloaded on " + node;
    return instance_of(d) + " failed to reload on " + node + exit_code_of(d);
  case kind::check_pending: return instance_of(d) + " waits for its health check on " + node;
  case kind::check_result:
    return instance_of(d) + (d.result == event_result::ok ? " passed" : " failed") + " its health check on " + node;
  case kind::launch_fault: return node + " cannot launch agents";
  case kind::monitors_late: return "monitors are late on " + node;
  case kind::host_healthy: return node + " runs agents and monitors normally again";
  case kind::notify_result:
    if (d.result == event_result::failed) return "notification of " + instance_of(d) + " failed on " + node;
    return instance_of(d) + " notified on " + node;
  case kind::fence_started: return fencing_started(d);
  case kind::fence_failed: return "fencing of " + node + " failed";
  case kind::fence_call_failed: return "a call to fence " + node + " failed";
  case kind::plug_distrusted: return "the plug of " + node + " on " + d.name + " is wrong, and is no longer used";
  case kind::no_power_off_sent: return "no power-off was sent to " + node;
  case kind::supply_seen_on: return "the redundant plug of " + node + " on " + d.name + " is on";
  case kind::plug_trusted: return "the plug of " + node + " on " + d.name + " is used again";
  case kind::powered_on: return node + " powered on by " + d.name;
  case kind::power_on_failed: return "power-on of " + node + " by " + d.name + " failed";
  case kind::power_on_cancelled: return "power-on of " + node + " by " + d.name + " is no longer retried";
  case kind::fence_may_complete:
    return "a power-off request for " + node + ", sent without quorum, may still take effect";
  case kind::fenced: return fmt::format("{} {}", node, fenced_how(d.result));
  case kind::storage_access_requested: return node + " requested access to shared storage (unfencing)";
  case kind::storage_access_granted: return node + " has access to shared storage (unfenced)";
  case kind::storage_access_failed: return "unfencing of " + node + " failed";
  case kind::watchdog_renewed: return fmt::format("watchdog lease of {} renewed for {} s", node, d.time.count() / 1000);
  case kind::voters_changed: return "voters are now " + join_names(d.nodes);
  case kind::clocks_measured: return "system clocks are " + offset_of(d) + " cluster time";
  case kind::clock_skew: return "clock of " + node + " is " + offset_of(d) + " the other nodes";
  case kind::sync_set_requested:
    return fmt::format("{} on {} requested the synchronous set {}", resource, node, join_names(d.nodes));
  case kind::replica_lag:
    return d.nodes.empty() ? fmt::format("{} on {} has no replica", resource, node)
                           : fmt::format("replication lag of {}: {}", resource, d.value);
  case kind::position_result:
    return d.result == event_result::ok ? fmt::format("{} on {} is at position {}", resource, node, d.value)
                                        : fmt::format("{} on {} has no valid position", resource, node);
  case kind::copy_state:
    if (!d.cause.empty()) return fmt::format("{} on {} cannot become a replica", resource, node);
    return fmt::format("{} on {} is {}", resource, node, d.value.empty() ? "ready" : d.value);
  case kind::loss_accepted: return fmt::format("loss of data accepted: {} may be promoted on {}", resource, node);
  case kind::level_raised: return fmt::format("cluster level raised to {}", d.level);
  case kind::quorum_regained: return fmt::format("quorum regained after {} s", (d.time.count() + 500) / 1000);
  case kind::timer_expired: return "timer expired";
  case kind::findings_changed: return "findings of " + node + " changed";
  case kind::finding_raised: return {};
  case kind::finding_cleared: return "cleared";
  case kind::attributes: return "attributes changed";
  case kind::attribute_set: return attribute_of(d) + " set to " + (d.value.empty() ? "an empty value" : d.value);
  case kind::attribute_removed: return attribute_of(d) + " removed";
  case kind::secret_set: return "secret " + d.name + " set";
  case kind::notify_started: return fmt::format("sending pre-{} notifications to {}", value_name(d.action), resource);
  case kind::notify_pre_done: return "pre-notifications sent to " + resource;
  case kind::notify_actions_done: return "sending post-notifications to " + resource;
  case kind::notify_post_done: return "post-notifications sent to " + resource;
  case kind::token_created: return "join token " + d.name + " created for " + d.value + " nodes";
  case kind::api_token_created: return "API token " + d.name + " created for @" + d.value;
  case kind::token_revoked: return "token " + d.name + " revoked";
  case kind::node_removal_requested: return "removal of " + node + " requested";
  case kind::operation_requested: return operation_named(d) + " requested";
  case kind::operation_step: return operation_named(d);
  case kind::operation_cancel_requested: return "cancellation of " + operation_named(d) + " requested";
  case kind::operation_ended: return operation_named(d) + " ended, " + d.value;
  case kind::address_lease_lapsed: return "address lease of " + node + " lapsed at " + join_names(d.nodes);
  case kind::address_lease_resumed: return join_names(d.nodes) + " grants the address lease of " + node + " again";
  case kind::address_lease_expired: return "address lease of " + node + " expired";
  case kind::address_released: return resource + " released from " + node;
  case kind::address_lease_confirmed: return node + " confirmed its address lease";
  case kind::address_tracking: return "tracking: no condition has failed on " + node;
  case kind::addresses_served: return node + " reported its addresses";
  case kind::addresses_observed: return join_names(d.nodes) + " checked which addresses " + node + " serves";
  case kind::address_served: return resource + " is served by " + node;
  case kind::track_failed: return "tracking: a condition of " + resource + " has failed on " + node;
  case kind::carrier_lost: return "tracking: the link for " + resource + " is down on " + node;
  case kind::evacuation_started: return "evacuation of " + node + " is in progress";
  case kind::evacuation_failed: return "evacuation of " + node + " is failing";
  case kind::evacuation_ended:
    return "evacuation of " + node + (d.result == event_result::ok ? " completed" : " abandoned");
  case kind::evacuation_cleared: return node + " is back in service after its evacuation";
  case kind::ticket_changed: return "ticket " + d.name + " set to " + d.value;
  case kind::log_forked:
    return d.result == event_result::ok ? "split brain warning for " + node + " cleared"
                                        : "split brain: the log of " + node + " forked and was set aside";
  case kind::cluster_recovered: return "cluster restored with `troupe recover`";
  }
  return {};
}

} // namespace event_text

std::string text_of(const event_data& d) {
  auto text = event_text::without_cause(d);
  return text + (text.empty() || d.cause.empty() ? "" : ": ") + d.cause;
}

std::string text_of(const event& e, const std::string& subject) {
  constexpr std::size_t first_few = 3, room = max_shown - 32; // the rest is for "and N more"
  auto is_asked = [&](const event_data& part) { return part.resource.text == subject; };
  bool filter = !subject.empty() && std::ranges::any_of(e.parts, is_asked);
  bool has_heading = e.data.kind == event_kind::clocks_measured || e.data.kind == event_kind::address_lease_expired ||
                     e.data.kind == event_kind::config_changed || e.data.kind == event_kind::addresses_observed;
  auto text = e.parts.empty() || has_heading ? text_of(e.data) : std::string();
  std::size_t shown = 0, left_out = filter ? 0 : e.parts_left_out;
  bool full = false;
  for (const auto& part : e.parts) {
    if (filter && !is_asked(part)) continue;
    auto more = full ? std::string() : (text.empty() ? "" : "; ") + text_of(part);
    full = full || text.size() + more.size() > room || (!filter && !subject.empty() && shown == first_few);
    if (full && shown > 0) {
      ++left_out;
      continue;
    }
    text += more;
    ++shown;
  }
  if (left_out > 0) text += fmt::format("; and {} more", left_out);
  return cut(std::move(text), max_shown);
}

std::string display_text(const event& e) {
  return e.refused == refusal::none ? e.what : fmt::format("REJECTED: {} ({})", e.what, plain_text(e.refused));
}

} // namespace troupe::console
