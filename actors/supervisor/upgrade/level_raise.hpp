// When the cluster raises its level by itself: all nodes have run this version for a day, no operator holds the level,
// the cluster is idle, and the new level would not touch a resource. The leader and `status` ask the same functions.
//
// The state has no time of a join, and a released level cannot get a new field. So the leader stores the end of the day
// in a cluster attribute, with the newest session of any member. Every join makes that value invalid, because the node
// may have been downgraded in between. A daemon that has followed the log knows better, and stores the value again.
// Rejected: to measure only in memory. A cluster whose nodes reboot every night would never be raised.
//
// Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

// The cluster is below known_level, and every configured node has last joined with a program of that level.
[[nodiscard]] bool can_raise_level(const cluster::state& s);

// Any value but "false" holds it, so that a mistyped value errs on the safe side.
[[nodiscard]] bool is_level_held(const cluster::state& s);

[[nodiscard]] session_id newest_session(const cluster::state& s);

// The end of the day as the leader has stored it, in cluster time. Unset: there is no valid value.
[[nodiscard]] std::optional<stamp> stored_raise_time(const cluster::state& s);
[[nodiscard]] command::attributes store_raise_time(const cluster::state& s, stamp due);

// Counts the day on one node. It stands still while a node is offline, and starts again after a downgrade.
class raise_timer {
public:
  explicit raise_timer(stamp::duration period)
    : period_(period) {}

  // Call it after every change of the state. Use a new timer if changes were skipped.
  void observe(const cluster::state& s);
  [[nodiscard]] std::optional<stamp> due() const { return due_; } // unset: !can_raise_level()

private:
  stamp::duration period_;
  std::optional<stamp> due_;
  std::optional<stamp> paused_at_;
};

[[nodiscard]] std::vector<node_name> offline_nodes(const cluster::state& s);

// Of several, the first one is reported.
enum class raise_obstacle : std::uint8_t { none, not_upgraded, held, too_early, node_offline, maintenance, operation };

// Cheap. If it finds none, plan_raise() decides.
[[nodiscard]] raise_obstacle obstacle_to_raise(const cluster::state& s, stamp now);

struct raise_plan {
  bool is_busy = false;     // the cluster has work to do at its present level
  std::string first_step{}; // that the raise would cause, such as "stop db on n1"
  [[nodiscard]] bool is_empty() const { return !is_busy && first_step.empty(); }
};
// Makes up to two plans, so it does not run on the event loop. Needs can_raise_level().
[[nodiscard]] raise_plan plan_raise(const cluster::state& s, stamp now);

} // namespace troupe::supervisor
