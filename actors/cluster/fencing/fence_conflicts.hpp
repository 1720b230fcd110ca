// Which fence attempts must not overlap. A fence device completes an `off` even if its caller dies, and only the caller
// powers the target on again. So nodes that fence each other all stay off.
//
// The kernel refuses an attempt that conflicts with an open one. The planner also waits for the delays, which depend on
// time. Fencing an offline voter waits for quorum only while another attempt is about to end it.
#pragma once

#include "actors/cluster/state.hpp"

#include <span>

namespace troupe::cluster {

struct fence_obstacle {
  enum class kind : std::uint8_t {
    executor_is_target, // `node` would be the executor, and is being fenced
    target_is_executor, // the target is fencing `node`
    other_fencing,      // together with the fencing of `node`, the attempt would cost quorum
    late_off,           // an earlier `off` may still reach `node`
    powering_on,        // the target has just fenced `node`, and is powering it on
    voter_rebooting,    // quorum needs `node`, which is expected to rejoin
    giving_up_vote,     // quorum needs the target, which is about to give up its vote
  };
  kind why{};
  node_name node;
  std::optional<stamp> until{}; // set for delays
};

// `proposed`: attempts on other targets that are on their way into the log.
std::optional<fence_obstacle> fence_conflict(const state& s, const command::fence_attempt& wanted,
                                             std::span<const command::fence_attempt> proposed = {});

// A conflict, or else a delay. `time` is cluster time.
std::optional<fence_obstacle> fence_conflict_or_delay(const state& s, const command::fence_attempt& wanted, stamp time,
                                                      std::span<const command::fence_attempt> proposed = {});

// An attempt on the node's present boot is open, or has failed so recently that its `off` may still arrive.
bool is_being_fenced(const state& s, const node_name& node);

// An `off` may still reach the node's machine, also if the node has rebooted since it was sent.
bool off_may_arrive(const state& s, const node_name& node);

// The node is online, and can run fence agents.
bool can_execute_fencing(const state& s, const node_name& node);

// The attempt would cut the power of a voter that is online.
bool costs_a_vote(const state& s, const command::fence_attempt& wanted);

std::vector<node_name> other_online_voters(const state& s, const node_name& target);

// Without this online voter fewer than half of the voters are online. Exactly half can continue after the fencing.
bool quorum_depends_on(const state& s, const node_name& node);

// Quorum depends on the node, but the other online voters could continue as a smaller set without it.
bool can_give_up_vote(const state& s, const node_name& node);

// The node does so now, because its fencing was requested. It first waits for a voter that is rebooting.
bool gives_up_vote(const state& s, const node_name& node);

// The end of such a wait.
std::optional<stamp> next_vote_release(const state& s);

// One of the node's power devices has `action = "off"`.
bool stays_off_when_fenced(const state& s, const node_name& node);

// Both of the above. Only an operator's request fences such a node.
bool fencing_would_end_quorum(const state& s, const node_name& node);

} // namespace troupe::cluster
