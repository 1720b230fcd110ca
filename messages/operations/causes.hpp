// The kinds of causes that several operations share, with the subjects that each uses. cause_text.cpp renders them.
#pragma once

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
