// Cluster levels and their features.
//
// Replicas that run different versions must compute the same state, byte for byte. Any change to the effect or the
// encoding of a command is therefore a feature of a new level. A cluster starts at the level of its founder, and
// command::level_set raises it once every member supports the new level. Levels up to 12 are released.
#pragma once

#include <cstdint>

namespace troupe {

inline constexpr std::uint32_t known_level = 13; // the highest level that this program supports
inline constexpr std::uint32_t oldest_level = 12; // that of the previous release; older data is imported

// The value of a feature is the level that introduced it, so features of the same level compare equal.
enum class feature : std::uint32_t {
  base = 1, // available at every level

  stop_failure_records = 2, // a failure is kept while the resource cannot be stopped, and records the fencing
  renewed_directives = 2, // a repeated directive counts as a new one

  promote_failure_counts = 3, // failed promotions are counted, and kept while another node is promoted
  brake_counts_nodes = 3, // the mass-loss brake counts nodes, not losses

  probes_on_suspected_nodes = 4, // a new resource must also be probed on suspected nodes

  voter_changes = 5, // voters are elected, and can be removed from the configuration
  node_replacement = 5, // a new key lets another machine join under a node's name

  cluster_time = 6, // deadlines do not depend on wall clocks
  broken_command_refusal = 6, // an unreadable or failing command is refused, and the replica continues
  configuration_limits = 6, // the kernel checks the size limits of a configuration
  watched_maintenance = 6, // monitors continue during maintenance
  fence_and_shutdown_requests = 6, // both are stored as directives
  fence_call_gate = 6, // a node gets no actions while a fence agent may still be running against it
  empty_node_reboot = 6, // a lost node without resources is rebooted
  rejoin_after_assumed_death = 6, // with fencing off, a lost node can rejoin without a reboot
  unusable_node_bans = 6, // a probe, or a start that could not begin, bans only that node

  even_split = 7, // half of the voters can continue after fencing the other half

  witnesses = 8, // node key `witness`
  light_nodes = 8, // light nodes and guests
  capacity = 8, // `capacity`, `uses` and the placement policy
  node_health = 8, // `health` and `any-health`
  alerts = 8, // [alert]
  access_rights = 8, // [access]
  secrets = 8, // parameters that refer to secrets
  tickets = 8, // [[ticket]]
  location_conditions = 8, // locations with conditions, attribute scores, roles or without probes
  colocation_options = 8, // the unpromoted role, `by`, `influence` and `critical`
  order_options = 8, // serial orders, alternatives and `at-least`
  monitor_options = 8, // `depth` and `tolerate-timeouts`
  on_fail = 8, // `on-fail` of actions and monitors
  on_twice = 8, // `on-twice`
  on_removal = 8, // `on-removal`
  shutdown_lock = 8, // `shutdown-lock`
  numbered_clones = 8, // clones with numbered instances
  promotion_options = 8, // promotable group members, and the failure threshold of promotions
  live_migration = 8, // a resource moves without stopping
  storage_fencing = 8, // fence devices that revoke access to storage
  watchdog_leases = 8, // self-fencing by watchdog
  configuration_versions = 8, // earlier configurations and their messages are kept
  denied_requests = 8, // denied and expired requests are logged
  command_relay = 8, // a voter forwards commands around a broken link to the leader
  flapping_penalty = 8, // resources avoid a node that was lost repeatedly
  maintenance_blocks_actions = 8, // an action that was planned before maintenance began is refused
  probe_after_maintenance = 8, // resources are probed when maintenance ends
  background_probes = 8, // stopped resources are probed periodically and after a cleanup
  failed_probe_tracking = 8, // an instance that only a failed probe has seen is marked as doubtful
  stray_primary_demotion = 8, // a surplus promoted instance is demoted
  stale_score_removal = 8, // a node without an instance loses its promotion score
  failure_streaks = 8, // the restart delay counts only consecutive failures
  start_lifts_ban = 8, // a successful start clears the agent's ban of that node
  loss_notifications = 8, // clones are notified of instances that ended without a stop
  notification_recovery = 8, // notification rounds handle crashed instances, rejoins and failed actions
  repeated_fencing = 8, // a second kind of proof frees resources that did not accept the first
  confirmed_attempts = 8, // a fence attempt records that an operator's confirmation ended it
  fencing_clears_attributes = 8, // also if the node was never lost
  cancelled_fencing = 8, // an attempt is refused if its request was cancelled
  late_power_off = 8, // a power-off from an even split or an earlier session delays actions on its target
  powered_off_loss = 8, // a node that is known to be off bypasses the mass-loss brake
  detach_overrides_silence = 8, // a node that has announced a restart is not declared lost
  stray_stop_after_boot = 8, // a rebooted node without quorum stops stray resources
  unfenceable_voter_removal = 8, // an offline voter that cannot be fenced loses its vote

  serial_fencing = 9, // a node that is being fenced does not fence
  unprobed_nodes = 9, // a lost node that is not fenced counts as not probed
  strict_leases = 9, // a watchdog's proof frees only what the lease covered
  reserved_attributes = 9, // SBD and cleanup attributes cause no alerts
  fork_reports = 9, // a forked log is recorded and sent as an alert
  typed_schema = 9, // commands and records have their own fields and canonical digests
  commands_across_raise = 9, // a command that was proposed before the level was raised still applies
  health_checks = 9,   // resource key `check`
  cluster_attributes = 9, // cluster key `attributes`
  always_fence = 9, // node key `always-fence`
  opt_in_nodes = 9, // node key `opt-in`
  migrate_seconds = 9, // a `migrate` timeout need not be whole minutes
  alert_options = 9, // severity filter, folding of repeats and webhook options
  device_alerts = 9, // an unusable fence device is sent as an alert
  call_details = 9, // reports carry the duration and output of agent calls
  failure_records = 9, // a failure names its operation, and is removed with its resource or node
  fence_failure_counts = 9, // a fence attempt remembers the failures before it
  reload_agent = 9, // a change of reloadable parameters needs no restart
  enrollment = 9, // join tokens, and the remote shutdown of a node that is being removed
  evacuation = 9, // a node that was powered off starts nothing until its workload is evacuated
  secret_copies = 9, // nodes encrypt secrets for each other
  restore = 9, // a configuration change can also set directives and attributes
  debug_start = 9, // an operator can request one start action
  bans = 9, // `troupe ban`
  restarts = 9, // `troupe restart`
  rolling_updates = 9, // `troupe rolling`
  stable_dates = 9, // past events keep their dates after a cold start
  sites = 9, // node and fence key `site`
  suspected_leases = 9, // an expired watchdog lease frees the resources of a suspected node
  restricted_nodes = 9, // node key `restricted`
  alert_user = 9, // alert key `user`
  clone_ids = 9, // resource and group key `clone-id`

  new_node_probes = 10, // a node that has never joined must probe the resources that are added with it or later
  operator_changes = 10, // the state names the latest operator change, so that forked logs can be compared
  member_certificates = 10, // a node can prove its membership to a peer that was restored to an earlier state
  readiness = 10, // waiting for a health check is a state of the instance, not an open action
  host_status = 10, // a node reports that it cannot launch agents, and its late monitors
  operation_limit = 10, // cluster key `max-operations`
  intended_sharing = 10, // resource key `shared` and fence key `shared-plugs`
  failures_expire_with_definition = 10, // new parameters or a new agent clear the failures of a resource
  probes_keep_failures = 10, // a probe changes only whether an instance is present
  recovery_tracking = 10, // a failure record shows whether the resource has been healthy since
  stop_retries = 10, // a failed stop is retried while fencing is withheld or delayed
  lost_starts = 10, // the loss of a node during a start counts as a failure of that start
  reload_after_migration = 10, // a migrated instance keeps the definition that it was started with
  complete_shutdowns = 10, // a shutdown of the cluster also applies to nodes that join meanwhile
  attribute_dampening = 10, // a change of an attribute can be delayed
  restart_needs_instance = 10, // a restart is refused if only an earlier boot has an instance
  node_findings = 10, // a node's findings are records instead of attributes
  plug_records = 10, // a plug that is known to be wrong proves nothing, and a pending power-on is recorded
  requested_power_cycles = 10, // a node with `always-fence` is power-cycled only on request
  spared_debug_starts = 10, // a failed stop after `troupe debug-start` does not fence the node
  orphan_removal = 10, // the records of a resource, node, site or ticket are removed with it
  restore_conflicts = 10, // a restore is refused if it would undo a request that is newer than its preview
  directive_claims = 10, // several origins can hold the same directive
  operations = 10, // requests that take several steps are records, and the leader advances them
  size_limits = 10, // the growth of the state is limited, commands can be larger, and ticks can be compact
  configuration_patches = 10, // the log stores a configuration change as a difference
  plain_inventory_hash = 10, // the list of pending probes is hashed without being encoded
  addresses = 10, // the agent troupe:address, its lease, and the resource key `track`
  drill_tests = 10, // resource key `drill`

  placement_repair = 11, // a healthy resource moves or stops if that lets another one run
  kept_stop_orders = 11, // a configuration is kept while a removed resource has to stop by its orders
  agent_waits = 11, // a turn of an even split includes the `delay` of the agents, and the wait for a silent device
  redundant_supplies = 11, // a plug that was seen on may be off while the node runs on another supply
  newest_request_wins = 11, // `start` ends a stop request, and a request for a group replaces those for its members
  lasting_stops = 11, // a resource that an operator has stopped stays stopped when the configuration changes
  observed_roles = 11, // a monitor records a role that was changed by hand
  unmonitored_resources = 11, // resource key `monitored`
  rolling_history = 11, // a rolling update remembers its patched nodes, accepted outages and promotion scores
  fence_tests = 11, // a request to fence an online node costs neither quorum nor a service where that is possible
  deletions_at_rejoin = 11, // a delayed deletion of an attribute takes effect when its node rejoins
  address_neighbours = 11, // nodes report whom they reach on the network of an address, and who else answers for it
  lone_holders = 11, // an address is served without quorum in a pair, and after graceful shutdowns
  required_tracks = 11, // track keys `required` and `nodes`; a check must leave no process behind

  lasting_failed_starts = 12, // failed starts outlast `failure-timeout` until the resource runs again
  outages = 12, // outages are recorded; alerts announce the end of each fault, and note each delivery
  successors = 12, // an operation hands a service only to a node that can run it
  agent_elections = 12, // resource key `promotable.agent-elects`
  serving_survivor = 12, // in an even split, the half that may run the resources fences first
  departing_votes = 12, // a node gives up its vote when it is empty and about to go
  attempts_without_off = 12, // a fence attempt that has sent no `off` closes no gate
  last_resort_devices = 12, // fence key `last-resort`
  early_power_readings = 12, // a silent node is lost as soon as its own plug reads off
  pair_failover = 12, // resource keys `pair-failover` and `ignore-arp`; a node reports the addresses that it serves
  address_hooks = 12, // resource key `hook`
  api_tokens = 12, // `troupe token create --api`
  command_agent = 12, // `ocf:troupe:command`; after a downgrade, its stop would fail and fence the node

  positions = 13, // resource key `promotable.by-position`, the synchronous set, and `troupe promote --lose-data`
  demotion_notices = 13, // a primary that ended without a demotion is announced as demoted
  fallen_scores = 13, // a replica whose promotion score has fallen is not promoted
  retired_settings = 13, // an agent keeps the settings of its start until its last stop
  extended_agents = 13, // an agent takes over the running instances of the agent that it extends
  steady_outage_dates = 13, // the dates of an outage go on when a clock that was ahead is set back
  start_probes = 13, // a resource is probed on all nodes before a start that is no failover
  double_run_records = 13, // the warning `ran-twice` lasts until a cleanup
  full_turns = 13, // an unmeasured turn of an even split lasts for the device's `timeout`
  single_fence_tests = 13, // an operator's fencing of an online node drains it, and ends after one round
  unit_timeouts = 13, // a unit without a `timeout` gets its own limit
  value_access = 13, // access key `values`
  alert_secrets = 13, // an alert can use secrets
  kept_guests = 13, // a guest keeps running after a failed live migration
};

constexpr std::uint32_t level_for(feature f) {
  return static_cast<std::uint32_t>(f);
}

constexpr bool has(std::uint32_t level, feature f) {
  return level >= level_for(f);
}

} // namespace troupe
