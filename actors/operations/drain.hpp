// The step that empties a node without giving up the last working copy of a resource. Pure.
//
// plan_drain() checks the plan first. The core then commits its effects and progress, and calls assess_drain() until
// the drain is complete or has failed. To undo the drain, end the operation or commit undo_drain().
#pragma once

#include "actors/operations/core.hpp"

namespace troupe::operations {

struct drain_options {
  bool allow_outage = false;    // any resource may stop for lack of another node
  bool pinned_may_stop = false; // only those that no other node would run even if all nodes were healthy
  bool may_stay = false;        // resources that cannot be stopped, such as those in maintenance, stay on the node
};

struct drain_plan {
  std::optional<cause> obstacle{};
  std::vector<resource_name> stopping{}; // they will not run, or have no primary, as the options allow
  drain_progress progress{};
  std::vector<effect> effects{};
  std::optional<cause> delay{}; // the drain is possible, but must not begin yet
};
drain_plan plan_drain(const context& c, const node_name& node, const drain_options& options = {});

struct drain_status {
  enum class phase : std::uint8_t { moving, complete, failed };
  phase is{};
  cause why{}; // what it waits for, or why it has failed
};
drain_status assess_drain(const context& c, const node_name& node, const drain_progress& p,
                          const drain_options& options = {});

inline effect undo_drain(const node_name& node) {
  return release{claim_kind::standby, node.text};
}

} // namespace troupe::operations
