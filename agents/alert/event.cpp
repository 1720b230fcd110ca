#include "agents/alert/event.hpp"

namespace troupe::agents::alert {

// The end of a quorum loss, a device failure or a finding has the severity of its start, so that no filter passes
// only the start.
event_traits traits_of(event_type type) {
  using enum config::alert_severity;
  using enum event_type;
  switch (type) {
  case node_joined: return {.name = "node-joined", .severity = info};
  case node_left: return {.name = "node-left", .severity = info};
  case node_lost: return {.name = "node-lost", .severity = critical};
  case node_assumed_off: return {.name = "node-assumed-off", .severity = critical};
  case fork_resolved: return {.name = "fork-resolved", .severity = critical};
  case quorum_lost: return {.name = "quorum-lost", .severity = critical};
  case quorum_regained: return {.name = "quorum-regained", .severity = critical, .ends_fault = true};
  case fenced: return {.name = "fenced", .severity = critical, .ends_fault = true};
  case fence_failed: return {.name = "fence-failed", .severity = critical, .folds = true};
  case device_unusable: return {.name = "device-unusable", .severity = warning, .folds = true};
  case device_usable: return {.name = "device-usable", .severity = warning, .folds = true, .ends_fault = true};
  case action_succeeded: return {.name = "action-succeeded", .severity = info, .folds = true};
  case action_failed: return {.name = "action-failed", .severity = warning, .folds = true};
  case stop_failed: return {.name = "stop-failed", .severity = critical, .folds = true};
  case attribute_changed: return {.name = "attribute-changed", .severity = info, .folds = true};
  case warning_raised: return {.name = "warning-raised", .severity = warning, .folds = true};
  case warning_cleared: return {.name = "warning-cleared", .severity = warning, .folds = true, .ends_fault = true};
  case problem_raised: return {.name = "problem-raised", .severity = critical, .folds = true};
  case problem_cleared: return {.name = "problem-cleared", .severity = critical, .folds = true, .ends_fault = true};
  case test: break;
  }
  return {.name = "test", .severity = info};
}

} // namespace troupe::agents::alert
