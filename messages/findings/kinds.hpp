// The kinds of findings. To add one, add it here, to catalog.cpp and to docs/TROUBLESHOOTING.md.
//
// The names in the catalog are stable; the numbers are never sent or stored. The order matters: among findings about
// the same subject, the first kind is shown as the problem and the others as its consequences.
#pragma once

#include "messages/findings/finding.hpp"

#include <span>
#include <string_view>

namespace troupe::console {

enum class finding_kind : std::uint8_t {
  // Generic
  other,
  truncated,

  // Stalled nodes
  disk_stalled,
  network_stalled,
  node_replaying,

  // Quorum
  no_cluster,
  status_unavailable,
  journal_loading,
  cluster_starting,
  leader_election,
  quorum_needs_site,
  quorum_needs_fencing,
  quorum_needs_peer,
  quorum_journals_lost,
  no_quorum,
  no_leader,
  join_blocked,
  fencing_delayed,
  stopped_without_quorum,
  no_quorum_stop,
  no_quorum_freeze,
  peers_unreachable,
  catching_up,

  // Sites
  site_unclean,
  site_offline,

  // Fencing and failed stops
  fencing_failed,
  fence_call_failed,
  stop_failed,
  on_fail_blocked,
  fencing_in_progress,
  node_suspected,
  address_pinned,
  address_unguarded,
  address_lease_unproved,
  no_fence_device,
  fencing_suspended,
  fencing_withheld,
  fencing_costs_quorum,
  guest_not_stopped,
  storage_fencing_insufficient,
  power_cycle_pending,
  confirmation_needed,
  power_fencing_needed,
  fencing_not_accepted,
  fencing_pending,
  fencing_requested,
  address_lease_expiring,

  // Evacuation
  evacuation_failing,
  evacuation_pending,
  evacuation_running,
  evacuation_done,

  // Nodes
  node_given_up,
  node_unclean,
  node_lost,
  witness_lost,
  witness_without_vote,
  power_on_failing,
  node_fenced,
  node_assumed_down,
  node_left,
  node_left_in_standby,
  node_never_seen,
  node_restarting,
  node_leaving,
  node_unreachable,
  node_joining,
  launch_failing,
  monitors_late,
  address_lease_expired,
  address_lease_lapsed,
  standby_after_failure,
  node_not_fenceable,
  node_flapping,
  storage_fenced,
  unfencing_failed,
  unfencing_pending,
  late_fencing_possible,
  journal_lost,
  probes_pending,
  shutdown_locked,
  connection_rejected,
  second_cluster,
  quorum_at_risk,

  // Resources
  multiple_active,
  multiple_active_unmanaged,
  stopped_after_failure,
  start_lost_node,
  start_failed,
  promote_failed,
  resource_failed,
  no_carrier_on_holder,
  track_failed_on_holder,
  action_overdue,
  resource_cannot_run,
  failure_threshold_reached,
  promotion_banned,
  node_avoided,
  no_carrier,
  track_failed,
  down_in_maintenance,
  stopped_in_maintenance,
  down_unmanaged,
  dependency_stopped,
  not_promoted,
  no_eligible_node,
  move_target_offline,
  move_target_standby,
  move_blocked,
  check_pending,
  action_running,
  action_unknown,
  action_scheduled,
  placement_pending,
  resource_waiting,
  resource_not_running,
  resources_blocked,
  resources_unknown,
  resources_delayed,
  no_failover_node,
  failover_not_assured,
  failover_check_incomplete,
  ticket_not_granted,
  active_without_ticket,
  unit_enabled,
  unit_conflicts,
  resource_adopted,
  reload_pending,

  // Operations
  operation_failed,
  operation_running,

  // Replicated services
  primary_undecided,
  peers_awaited,
  primary_locked,
  replica_disconnected,
  former_primary,

  // Fence devices, watchdogs and secrets
  secret_not_set,
  secret_unreadable,
  fence_plug_shared,
  resource_conflict,
  address_conflict,
  plug_reads_off,
  plug_not_connected,
  plug_swapped,
  fence_device_unusable,
  fence_device_failing,
  fence_target_failing,
  fence_disk_failed,
  fencing_failed_earlier,
  fencing_not_configured,
  fencing_disabled,
  manual_failover_only,
  address_needs_witness,
  node_without_fence_device,
  watchdog_missing,
  watchdog_too_short,

  // Hosts and networks
  node_halted,
  log_forked,
  cluster_recovered,
  link_down,
  peer_unreachable,
  network_down,
  tcp_blocked,
  mtu_too_small,
  mtu_below_ethernet,
  disk_slow,
  disk_space_low,
  disk_inodes_low,
  history_not_written,
  agent_commands_missing,
  takeover_unfinished,
  pacemaker_running,
  pacemaker_enabled,
  alert_failing,
  clock_skew,
};

// How a finding is labelled for people, the worst first. The middle three have severity `pending`.
enum class urgency : std::uint8_t { danger, critical, warning, progress, notice };

// The subject that a finding shares with others of the same cause.
enum class finding_scope : std::uint8_t { none, quorum, node, resource, device, network };

enum class finding_area : std::uint8_t { general, fencing };

// In the texts, {x} stands for a value of the finding (text.cpp). A part in <> is omitted if a value in it is empty.
struct kind_entry {
  finding_kind kind;
  std::string_view name;
  urgency label;
  finding_scope scope;
  finding_area area;
  std::string_view what;
  std::string_view impact{};
  std::string_view way_out{};
  std::string_view next_command{};
};

[[nodiscard]] std::span<const kind_entry> finding_catalog();
[[nodiscard]] const kind_entry& entry_of(finding_kind kind);
[[nodiscard]] finding_kind finding_kind_named(std::string_view name); // `other` if the name is unknown
[[nodiscard]] urgency urgency_of(const finding& f);

} // namespace troupe::console
