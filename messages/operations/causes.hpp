// The kinds of causes, with the subjects that each uses. Keep this file out of common headers: it changes often.
#pragma once

// Several operations share these. cause_text.cpp renders them.
namespace troupe::operations::causes {

// The request
inline constexpr const char* unknown_node = "unknown-node";           // node
inline constexpr const char* unknown_resource = "unknown-resource";   // resource
inline constexpr const char* unknown_operation = "unknown-operation"; // operation
inline constexpr const char* level_too_low = "level-too-low";
inline constexpr const char* too_many_operations = "too-many-operations";
inline constexpr const char* reserved = "reserved"; // node or resource, operation
inline constexpr const char* rejected = "rejected"; // by the kernel or the daemon: detail

// The end of an operation
inline constexpr const char* cancelled = "cancelled";           // name: the user
inline constexpr const char* deadline = "deadline";             // when it was not waiting for anything else
inline constexpr const char* internal_error = "internal-error"; // detail

// Admission: node cannot be spared, because only `count` of `total` votes would remain. `nodes` have the named fault.
inline constexpr const char* only_voter = "only-voter";
inline constexpr const char* voter_offline = "voter-offline";
inline constexpr const char* voter_being_fenced = "voter-being-fenced";
inline constexpr const char* voter_reserved = "voter-reserved"; // also operation
inline constexpr const char* voter_leaving = "voter-leaving";
inline constexpr const char* voter_stalled = "voter-stalled";
inline constexpr const char* voter_silent = "voter-silent";
inline constexpr const char* voter_catching_up = "voter-catching-up";
inline constexpr const char* needed_as_relay = "needed-as-relay"; // nodes: the ends of the broken link

// The drain of node
inline constexpr const char* cannot_move = "cannot-move";   // resource stays there
inline constexpr const char* last_copy = "last-copy";       // resource, resources: no other node can run them
inline constexpr const char* last_primary = "last-primary"; // resource, resources: no other instance can be promoted
inline constexpr const char* start_failed = "start-failed"; // resource, on nodes; detail
inline constexpr const char* promote_failed = "promote-failed"; // resource, on nodes; detail
inline constexpr const char* plan_incomplete = "plan-incomplete";
inline constexpr const char* still_active = "still-active"; // resource, on node
inline constexpr const char* not_probed = "not-probed";     // node
inline constexpr const char* not_ready = "not-ready";       // resource
inline constexpr const char* not_promoted = "not-promoted"; // resource
inline constexpr const char* late_fencing = "late-fencing"; // resource would move to nodes

// Warnings: the cost of a request that is carried out in any case
inline constexpr const char* would_stop = "would-stop";     // resources; nodes: whose fencing they would wait for
inline constexpr const char* would_demote = "would-demote"; // likewise
inline constexpr const char* start_unconfirmed = "start-unconfirmed"; // resources
inline constexpr const char* would_fence = "would-fence";             // nodes
inline constexpr const char* gives_up_vote = "gives-up-vote";         // as for admission

// Nodes
inline constexpr const char* node_offline = "node-offline"; // node
inline constexpr const char* node_lost = "node-lost";       // node

// The client
inline constexpr const char* no_quorum = "no-quorum";
inline constexpr const char* no_answer = "no-answer";         // detail
inline constexpr const char* still_running = "still-running"; // operation: the client has stopped waiting
inline constexpr const char* already_ended = "already-ended";
inline constexpr const char* too_late = "too-late"; // operation: it has succeeded in spite of a cancellation
inline constexpr const char* not_confirmed = "not-confirmed";

} // namespace troupe::operations::causes

// The causes of one kind of operation. Its KIND_text.cpp renders them.
namespace troupe::operations {

// `troupe leave`
namespace leave_causes {
inline constexpr const char* daemon_restarted = "daemon-restarted"; // node
// Warnings: node, resource
inline constexpr const char* stops_with_node = "stops-with-node";
inline constexpr const char* dependent_stops = "dependent-stops";
} // namespace leave_causes

// `troupe node remove`
namespace causes {
inline constexpr const char* only_node = "only-node";                         // node
inline constexpr const char* own_node = "own-node";                           // node
inline constexpr const char* node_unclean = "node-unclean";                   // node
inline constexpr const char* invalid_configuration = "invalid-configuration"; // without node: detail
inline constexpr const char* still_votes = "still-votes";                     // node
} // namespace causes

// `troupe restart`
namespace restart_causes {
inline constexpr const char* not_running = "not-running";
inline constexpr const char* in_progress = "restart-in-progress";
inline constexpr const char* unmanaged = "unmanaged";
inline constexpr const char* too_many_instances = "too-many-instances";
inline constexpr const char* instance_failing = "instance-failing";           // resource, node
inline constexpr const char* would_not_start = "would-not-start";             // resource; nodes: those in its way
inline constexpr const char* no_promotable_replica = "no-promotable-replica"; // resource; node: of its primary
inline constexpr const char* resource_failed = "resource-failed"; // resource, node, detail; count: not restarted
} // namespace restart_causes

// `troupe ticket revoke`
namespace causes {
inline constexpr const char* unknown_ticket = "unknown-ticket";                 // name
inline constexpr const char* holder_not_fenced = "holder-not-fenced";           // node
inline constexpr const char* holder_fencing_ended = "holder-fencing-cancelled"; // nodes
inline constexpr const char* holder_being_fenced = "holder-being-fenced";       // node
inline constexpr const char* holder_not_confirmed = "holder-not-confirmed";     // nodes
inline constexpr const char* holder_unfenceable = "holder-unfenceable";         // nodes
} // namespace causes

// `troupe rolling`
namespace rolling_causes {
inline constexpr const char* unfinished = "update-unfinished"; // node: where it stands
inline constexpr const char* nothing_to_resume = "nothing-to-resume";
inline constexpr const char* no_node_left = "no-node-left";
inline constexpr const char* not_begun = "not-begun"; // node
inline constexpr const char* taken_over = "taken-over";
inline constexpr const char* outage = "outage";           // a warning: node, resources
inline constexpr const char* client = "client";           // waiting: node
inline constexpr const char* client_gone = "client-gone"; // node
inline constexpr const char* login_failed = "login-failed";
inline constexpr const char* command_running = "command-running";
inline constexpr const char* command_failed = "command-failed"; // node, detail
inline constexpr const char* node_fenced = "node-fenced";
inline constexpr const char* unclean_reboot = "unclean-reboot";
inline constexpr const char* not_rebooted = "not-rebooted";
inline constexpr const char* pausing = "pausing";
inline constexpr const char* shutdown_check = "shutdown-check";
inline constexpr const char* result_unknown = "result-unknown";
inline constexpr const char* failed_after_command = "failed-after-command"; // resource, node, detail
// Waiting, after the update has stopped: node
inline constexpr const char* reserved_for_command = "reserved-for-command";
inline constexpr const char* reserved_for_check = "reserved-for-shutdown-check";
} // namespace rolling_causes

// `troupe switchover`
namespace causes {
// `name` is the resource or group, unless `resource` is listed.
inline constexpr const char* not_on_source = "not-on-source";           // name, node if one was named; it is on nodes
inline constexpr const char* source_ambiguous = "source-ambiguous";     // name, nodes
inline constexpr const char* already_on_target = "already-on-target";   // name, node
inline constexpr const char* not_managed = "not-managed";               // resource: unmanaged, stopped or removed
inline constexpr const char* action_pending = "action-pending";         // resource, node
inline constexpr const char* no_target = "no-target";                   // name
inline constexpr const char* node_unusable = "node-unusable";           // node: in standby or maintenance, or a witness
inline constexpr const char* node_unresponsive = "node-unresponsive";   // node
inline constexpr const char* not_allowed = "not-allowed";               // name, node
inline constexpr const char* would_move_back = "would-move-back";       // resource, from node to nodes
inline constexpr const char* pinned = "pinned";                         // name, node: by a move request
inline constexpr const char* too_many_instances = "too-many-instances"; // count, total: the limit
inline constexpr const char* no_replica = "no-replica";                 // resource, node
inline constexpr const char* no_score = "no-score";                     // resource, node
inline constexpr const char* replica_behind =
    "replica-behind"; // resource, node; nodes: ahead of it; detail: the scores
inline constexpr const char* checks_running = "checks-running";           // node
inline constexpr const char* check_failed = "check-failed";               // resource, node; name: the check; detail
inline constexpr const char* check_incomplete = "check-incomplete";       // likewise
inline constexpr const char* check_inconclusive = "check-inconclusive";   // likewise; resources: the missing dependency
inline constexpr const char* instance_failed = "instance-failed";         // resource, node; detail
inline constexpr const char* source_not_stopped = "source-not-stopped";   // resource, node
inline constexpr const char* source_needs_repair = "source-needs-repair"; // a warning: resource, node; detail
inline constexpr const char* moves_back = "moves-back";                   // resource, from node to nodes
} // namespace causes

} // namespace troupe::operations
