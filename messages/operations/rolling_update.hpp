// `troupe rolling`: drains one node after the other, while a client runs a command on each.
//
// The command is never stored: it may contain secrets, and root must not resume a command that another user has
// written.
#pragma once

#include "messages/command/procedures.hpp"
#include "messages/operations/common.hpp"
#include "messages/types/time.hpp"

namespace troupe::operations {

// What the client has reported about the current node.
enum class command_state : std::uint8_t {
  none,
  logged_in,
  running,
  succeeded,
  failed,
  disconnected,
  interrupted, // an earlier client started the command, and reported no result
  unknown,     // disconnected, and the node has stayed up. The client has ended, but the command may still run
};

struct patched_node {
  node_name node{};
  stamp since{}; // later failures on it stop the update
  bool operator==(const patched_node&) const = default;
};

// The promotion score that a replica is expected to regain after its node was patched.
struct expected_score {
  resource_name resource{};
  node_name node{};
  std::int32_t score = 0;
  bool operator==(const expected_score&) const = default;
};

// What an update remembers from node to node, and passes to its resumption.
struct rolling_history {
  std::vector<awaited_resource> without_fallback{}; // these had no other node when the update began
  std::vector<patched_node> patched{};
  std::vector<expected_score> scores{};
  bool operator==(const rolling_history&) const = default;
};
inline constexpr std::size_t max_expected_scores = 4096;

struct rolling_update_progress {
  command::rolling_step step{};
  std::vector<node_name> remaining{}; // the current node comes first
  drain_progress drain{};
  std::vector<node_name> done{};
  log_index client_boot{}; // of the node on which the update was requested

  // The rest concerns the current node.
  command_state client{};
  bool touched = false; // the command has been started on it, so it stays in standby if the update stops
  log_index boot{};     // before the command
  boot_id boot_mark{};
  bool shut_down = false; // that boot has ended gracefully
  bool fenced = false;
  std::optional<stamp> online_since{};         // without interruption, and since the command has ended
  bool stays_up = false;                       // the client has since found that no shutdown is scheduled
  bool restored = false;                       // the standby has ended
  stamp failures_since{};                      // later failures on the node stop the update
  std::vector<resource_name> failed_probes{};  // these failed there before, and fail again after each boot
  std::vector<resource_name> lost_primaries{}; // the drain has left these without a primary
  std::string failure{};                       // of the command; only for display

  std::optional<rolling_history> history{}; // unset until the first check
  bool operator==(const rolling_update_progress&) const = default;
};

// The command has started, and the node is not yet known to stay online. An update that stops now stays open, so that
// the node stays reserved.
inline bool is_patching(const rolling_update_progress& p) {
  return p.client >= command_state::running && p.step != command::rolling_step::restore;
}

// Continues the update that the `rolling` directive describes.
struct rolling_resumption {
  std::uint64_t sequence = 0; // of that directive: compare-and-set
  bool skip = false;          // the command is not repeated on the current node
  bool take_over = false;     // even if the directive still names a client
  bool operator==(const rolling_resumption&) const = default;
};

struct rolling_update {
  using progress = rolling_update_progress;
  static constexpr std::string_view kind = "rolling-update";
  static constexpr std::optional<config::right> needed_right = config::right::standby;
  static constexpr bool has_findings = true;

  std::vector<node_name> nodes{}; // empty: all, in the cluster's order
  bool allow_outage = false;
  std::vector<node_name> excluded{};
  bool expect_reboot = false;
  duration pause{};        // how long a node that has not rebooted must stay online
  duration step_timeout{}; // zero: default_step_timeout
  std::uint32_t client_pid = 0;
  std::optional<rolling_resumption> resumes{};
  bool operator==(const rolling_update&) const = default;
};

inline constexpr duration default_step_timeout = std::chrono::minutes{30};
inline constexpr duration max_step_timeout = std::chrono::hours{24 * 30};
inline constexpr duration rolling_client_patience = std::chrono::minutes{2};

inline duration step_timeout_of(const rolling_update& what) {
  return what.step_timeout <= duration{} ? default_step_timeout : std::min(what.step_timeout, max_step_timeout);
}

enum class rolling_event : std::uint8_t {
  logged_in,
  login_failed,
  starting, // the client may start the command only when the kernel has accepted this
  succeeded,
  failed,
  disconnected,
  stays_up,
  released, // from any operator: cancels the update, and confirms that the command will not take the node offline
};

// From the client that runs the command.
struct rolling_report {
  node_name node{};
  rolling_event event{};
  std::string detail{}; // of `failed`
  bool operator==(const rolling_report&) const = default;
};

// What the update needs from its client.
enum class rolling_task : std::uint8_t {
  none,
  log_in,         // report logged_in or login_failed
  start_command,  // report starting
  run_command,    // once; report succeeded, failed or disconnected
  check_shutdown, // report stays_up if no shutdown is scheduled or in progress
};

rolling_task task_of(const rolling_update_progress& p, const std::optional<cause>& waits_for);

description describe(const rolling_update& what, const rolling_update_progress& p);
std::string explain(const rolling_update& what, const cause& c);

} // namespace troupe::operations
