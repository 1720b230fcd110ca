// Runs the core of an operation, and turns its decision into a command. Pure.
#pragma once

#include "actors/operations/core.hpp"
#include "messages/operations/summary.hpp"

namespace troupe::operations {

// Each change of what an operation waits for is a log entry. Only a new kind of cause is committed sooner than this.
inline constexpr duration min_wait_update = std::chrono::seconds{2};

struct evaluation {
  std::optional<command::operation_advanced> advance{}; // unset: nothing changes
  std::vector<check_request> missing_checks{};
};
// The operation is open. A core that throws, or a step that the kernel would refuse, ends it as failed.
evaluation evaluate(const cluster::state& s, log_index id, const observations& seen);

struct dry_run {
  verdict judged{};
  std::optional<cluster::state> supposed{}; // with the effects of the first step
  std::vector<check_request> missing_checks{};
};
dry_run rehearse(cluster::state s, const request& what, const command::principal& by, const observations& seen);

} // namespace troupe::operations
