// Runs the core of an operation, and turns its decision into a command. Pure.
#pragma once

#include "actors/operations/core.hpp"
#include "actors/operations/playthrough.hpp"
#include "messages/operations/summary.hpp"

namespace troupe::operations {

struct evaluation {
  std::optional<command::operation_advanced> advance{}; // unset: nothing changes
  bool is_minor = false;                                // it still waits for the same kind of cause
  std::vector<check_request> missing_checks{};
  bool is_provisional = false; // the answer of a node may be on its way
};
// The operation is open. A core that throws, or a step that the kernel would refuse, ends it as failed.
evaluation evaluate(const cluster::state& s, log_index id, const observations& seen);

struct dry_run {
  verdict judged{};
  std::optional<cluster::state> supposed{}; // after `course`
  operation_course course{};
  std::vector<check_request> missing_checks{};
};
dry_run rehearse(cluster::state s, const request& what, const command::principal& by, const observations& seen);

} // namespace troupe::operations
