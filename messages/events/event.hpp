// An entry of the history as a value: a kind and its subjects. docs/reference/events.md lists the fields that each kind
// uses. Text is made last (text.hpp), and no logic reads it.
//
// The numbers of the enumerations travel over the control socket, and their names are in the history file and in JSON.
// Append only. A reader maps a value that it does not know to the first one.
#pragma once

#include "messages/command/outcome.hpp"
#include "messages/types/time.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <vector>

namespace troupe::console {

enum class event_kind : std::uint8_t {
  other,
  node_joined,
  node_left,
  node_restarting,
  node_suspected,
  node_responding,
  node_lost,
  config_changed,
  standby_on,
  standby_off,
  maintenance_on,
  maintenance_off,
  target_role_set,
  target_role_cleared,
  move_requested,
  move_cleared,
  fence_requested,
  fence_request_cancelled,
  shutdown_requested,
  cleanup,
  placement,
  resource_placed,
  action_requested,
  action_cancel_requested,
  report,
  action_result,
  probe_result,
  monitor_result,
  notify_result,
  fence_started,
  fence_failed,
  fence_may_complete,
  fence_call_failed,
  plug_distrusted,
  plug_trusted,
  powered_on,
  power_on_failed,
  power_on_cancelled,
  fenced,
  storage_access_requested,
  storage_access_granted,
  storage_access_failed,
  watchdog_renewed,
  voters_changed,
  clocks_measured,
  clock_skew,
  level_raised,
  request_denied,
  timer_expired,
  attributes,
  attribute_set,
  attribute_removed,
  secret_set,
  notify_started,
  notify_pre_done,
  notify_actions_done,
  notify_post_done,
  cluster_recovered,
  ticket_changed,
  log_forked,
  reload_result,
  evacuation_started,
  evacuation_failed,
  evacuation_ended,
  evacuation_cleared,
  token_created,
  token_revoked,
  node_removal_requested,
  ban_set,
  ban_cleared,
  restart_requested,
  restart_cancelled,
  rolling_step,
  rolling_stopped,
  rolling_ended,
  check_pending,
  check_result,
  launch_fault,
  monitors_late,
  host_healthy,
  findings_changed,
  finding_raised,
  finding_cleared,
  operation_requested,
  operation_step,
  operation_cancel_requested,
  operation_ended,
  address_lease_lapsed,
  address_lease_resumed,
  address_lease_expired,
  address_released,
  address_lease_confirmed,
  address_tracking,
  track_failed,
  carrier_lost,
  supply_seen_on,
  quorum_regained,
  no_power_off_sent,
  addresses_served,
  addresses_observed,
  address_served,
  api_token_created,
  sync_set_requested,
  replica_lag,
  position_result,
  loss_accepted,
  copy_state,
};

enum class event_action : std::uint8_t { none, start, stop, promote, demote, migrate };

enum class event_result : std::uint8_t {
  none,
  // of an action or a monitor
  ok,
  failed,
  not_run, // failed before the agent ran, so there is nothing to stop
  cancelled,
  stuck,
  // a role
  stopped,
  started,
  promoted,
  unpromoted,
  // how a node was fenced
  power,
  reboot,
  storage,
  watchdog,
  confirmed, // by an operator
  assumed,
  // of a lost node
  clean, // it holds nothing, and will not be fenced
};

// Indexed by value. The name of `none` is empty.
std::span<const std::string_view> value_names(event_kind);
std::span<const std::string_view> value_names(event_action);
std::span<const std::string_view> value_names(event_result);

template <class Enum>
std::string_view value_name(Enum value) {
  return value_names(value)[static_cast<std::size_t>(value)];
}

template <class Enum>
Enum value_named(std::string_view name) {
  auto names = value_names(Enum{});
  for (std::size_t i = 0; i < names.size(); ++i)
    if (names[i] == name) return static_cast<Enum>(i);
  return Enum{};
}

// A field that does not apply to the kind is empty or zero.
struct event_data {
  event_kind kind{};
  event_action action{};
  event_result result{};
  std::uint32_t instance = 0; // of a globally unique clone
  node_name node{};
  resource_name resource{};
  std::vector<device_name> devices{};
  std::vector<node_name> nodes{};    // further nodes: destinations, voters, the node that runs a fence agent
  std::vector<node_name> promoted{}; // a subset of `nodes`
  log_index request{};               // the entry that this one answers
  std::int32_t exit_code = 0;
  std::uint32_t level = 0; // fencing level or cluster level
  std::chrono::milliseconds time{};
  std::string name{}; // of an attribute, a secret, a ticket, or the subject of maintenance
  std::string value{};
  std::string cause{}; // free text from an agent, an operator or the failure detector
  bool operator==(const event_data&) const = default;
};

// The one list of fields, for the file, the wire and JSON: visit(name, name in the schema, member).
template <class Data, class Visit>
void for_each_event_field(Data& d, Visit visit) {
  visit("kind", "kind", d.kind);
  visit("node", "node", d.node);
  visit("resource", "resource", d.resource);
  visit("instance", "instance", d.instance);
  visit("action", "action", d.action);
  visit("result", "result", d.result);
  visit("devices", "devices", d.devices);
  visit("nodes", "nodes", d.nodes);
  visit("promoted", "promoted", d.promoted);
  visit("request", "request", d.request);
  visit("exit_code", "exitCode", d.exit_code);
  visit("level", "level", d.level);
  visit("time_ms", "time", d.time);
  visit("name", "name", d.name);
  visit("value", "value", d.value);
  visit("cause", "cause", d.cause);
}

inline constexpr std::size_t max_event_causes = 64;
inline constexpr std::size_t max_event_parts = 256;
inline constexpr std::size_t max_parts_bytes = std::size_t{96} << 10; // of one entry, by weight_of()

// An upper estimate of the bytes that the value takes in memory or on the wire.
std::size_t weight_of(const event_data& d);
std::size_t weight_of(const std::vector<event_data>& parts);

struct event {
  log_index index{};
  stamp at{};
  std::string node{}; // the origin of the entry
  std::string user{}; // empty: the daemon itself
  reason why = reason::none;
  std::string what{}; // text_of(), only in answers: a client may not know the kind
  refusal refused = refusal::none;
  std::vector<log_index> causes{}; // the entries that led to this one, sorted
  std::vector<event_data> parts{}; // of a placement, a report, attributes and clocks
  event_data data{};
  std::uint32_t parts_left_out = 0;
  bool operator==(const event&) const = default;
};

// Drops and counts the parts of `e` unless they fit into an answer whose parts weigh `bytes` so far.
inline constexpr std::size_t max_answer_parts_bytes = std::size_t{3} << 20;
void limit_parts(event& e, std::size_t& bytes);

// A report names an action only by the number of its request. This copies the action from that earlier entry, if
// `history` (sorted by index) still has it.
template <class Events>
void link_results(event& report, const Events& history) {
  for (auto& part : report.parts) {
    if (part.kind != event_kind::action_result) continue;
    auto request = std::lower_bound(history.begin(), history.end(), part.request,
                                    [](const event& e, log_index i) { return e.index < i; });
    if (request == history.end() || request->index != part.request) continue;
    part.action = request->data.action;
    part.instance = request->data.instance;
    part.nodes = request->data.nodes;
  }
}

} // namespace troupe::console
