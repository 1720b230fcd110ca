// Why a request or an operation is refused, fails or waits. The comments name the members of operations::cause that
// each kind uses. Each kind has a row in catalog.cpp. Keep this file out of common headers: it changes often.
#pragma once

#include "messages/causes/catalog.hpp"

namespace troupe {

enum class cause_kind : std::uint8_t {
  // The request
  unknown_node,      // node
  unknown_resource,  // resource
  unknown_operation, // operation
  level_too_low,
  too_many_operations,
  reserved, // node or resource, operation
  rejected, // by the kernel or the daemon: detail

  // The end of an operation
  cancelled,      // name: the user
  deadline,       // when it was not waiting for anything else
  internal_error, // detail

  // Admission: node cannot be spared, because only `count` of `total` votes would remain. `nodes` have the named fault.
  only_voter,
  voter_offline,
  voter_being_fenced,
  voter_reserved, // also operation
  voter_leaving,
  voter_stalled,
  voter_silent,
  voter_catching_up,
  needed_as_relay, // nodes: the ends of the broken link

  // The drain of node
  cannot_move,    // resource stays there
  last_copy,      // resource, resources: no other node can run them
  last_primary,   // resource, resources: no other instance can be promoted
  start_failed,   // resource, on nodes; detail
  promote_failed, // resource, on nodes; detail
  plan_incomplete,
  still_active, // resource, on node
  not_probed,   // node
  not_ready,    // resource
  not_promoted, // resource
  late_fencing, // resource would move to nodes
  cannot_run,   // resource, on nodes: its agent has rejected them; detail
  stabilizing,  // resource, on node; count: the seconds that it must stay up
  unstable,     // resource has failed on node soon after its start; detail

  // Warnings: the cost of a request that is carried out in any case
  would_stop,         // resources; nodes: whose fencing they would wait for
  would_demote,       // likewise
  start_unconfirmed,  // resources
  would_lose_data,    // resource; node: its lagging replica; detail: the scores
  would_fence,        // nodes
  gives_up_vote,      // as for admission
  peer_misses_change, // node; resources: the addresses with `pair-failover` that it may still serve
  deferred,           // resources: maintenance or `managed = false` keeps the request from acting on them
  request_blocked,    // node or resource: the subject of a request that has no effect yet
  replaces_request,   // node or resource: the subject of the earlier request; name: its user; detail: its reason

  // Nodes
  node_offline, // node
  node_lost,    // node

  // The client
  no_quorum,
  no_answer,     // detail
  still_running, // operation: the client has stopped waiting
  already_ended,
  too_late, // operation: it has succeeded in spite of a cancellation
  not_confirmed,

  // `troupe leave`
  daemon_restarted, // node
                    // Warnings: node, resource
  stops_with_node,
  dependent_stops,

  // `troupe node remove`
  only_node,             // node
  own_node,              // node
  node_unclean,          // node
  invalid_configuration, // without node: detail
  still_votes,           // node

  // `troupe restart`
  not_running,
  restart_in_progress,
  unmanaged,
  too_many_instances,    // of a switchover: count, total (the limit)
  instance_failing,      // resource, node
  would_not_start,       // resource; nodes: those in its way
  no_promotable_replica, // resource; node: of its primary
  resource_failed,       // resource, node, detail; count: not restarted

  // `troupe ticket revoke`
  unknown_ticket,       // name
  holder_not_fenced,    // node
  holder_fencing_ended, // nodes
  holder_being_fenced,  // node
  holder_not_confirmed, // nodes
  holder_unfenceable,   // nodes

  // `troupe rolling`
  update_unfinished, // node: where it stands
  nothing_to_resume,
  no_node_left,
  not_begun, // node
  taken_over,
  outage,      // a warning: node, resources
  client,      // waiting: node
  client_gone, // node
  login_failed,
  command_running,
  command_failed, // node, detail
  node_fenced,
  unclean_reboot,
  not_rebooted,
  pausing,
  shutdown_check,
  result_unknown,
  failed_after_command, // resource, node, detail
                        // Waiting, after the update has stopped: node
  reserved_for_command,
  reserved_for_check,

  // `troupe switchover`
  // `name` is the resource or group, unless `resource` is listed.
  not_on_source,       // name, node if one was named; it is on nodes
  source_ambiguous,    // name, nodes
  already_on_target,   // name, node
  not_managed,         // resource: unmanaged, stopped or removed
  action_pending,      // resource, node
  no_target,           // name
  node_unusable,       // node: in standby or maintenance, or a witness
  node_unresponsive,   // node
  not_allowed,         // name, node
  would_move_back,     // resource, from node to nodes
  pinned,              // name, node: by a move request
  no_replica,          // resource, node
  no_score,            // resource, node
  replica_behind,      // resource, node; nodes: ahead of it; detail: the scores
  checks_running,      // node
  check_failed,        // resource, node; name: the check; detail
  check_incomplete,    // likewise
  check_inconclusive,  // likewise; resources: the missing dependency
  instance_failed,     // resource, node; detail
  source_not_stopped,  // resource, node
  source_needs_repair, // a warning: resource, node; detail
  moves_back,          // resource, from node to nodes

  // Other requests. Their subjects are in docs/reference/json.md.
  failed, // no other kind applies
  usage,
  unreachable,
  version_mismatch,
  permission_denied,
  no_cluster,
  expired,
  unknown_device,
  unknown_name,
  unknown_agent,
  unknown_version,
  unknown_token,
  already_exists,
  invalid_argument,
  invalid_backup,
  conflict,
  in_use,
  node_online,
  cannot_fence,
  cannot_start,
  join_refused,
  not_settled,
  nothing_changes,
  no_directive,
  not_promotable,
  node_rebooted,
  in_progress,
  wrong_state,
  quorum_at_risk,
  too_large,
  invalid_token,

  end_of_list, // not a cause
};

} // namespace troupe
