// The steps of an operation, if every action succeeds. The operation's core and the planner take turns on a copy of the
// state, as they do on the leader. So no kind of operation needs its own forecast of steps. Pure.
#pragma once

#include "actors/operations/core.hpp"

namespace troupe::operations {

struct operation_course {
  std::vector<supervisor::planned_step> steps{};
  std::optional<cause> obstacle{}; // the operation would then wait for this, or fail because of it
  bool cut = false;                // more steps would follow
};

// Advances `s` until the open operation `id` ends, or waits for something outside of the cluster.
operation_course play_through(cluster::state& s, log_index id, observations seen);

} // namespace troupe::operations
