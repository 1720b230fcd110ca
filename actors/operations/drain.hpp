// The step that empties a node without giving up the last working copy of a resource. Pure.
//
// plan_drain() asks for its cost first. The core then commits its effects and progress, and calls assess_drain() until
// the drain is complete or has failed. To undo the drain, end the operation or commit undo_drain().
#pragma once

#include "actors/operations/cost.hpp"

#include <functional>

namespace troupe::operations {

// Whether the operation accepts an outage.
using outage_policy = std::function<bool(const loss&)>;
inline bool accept_none(const loss&) {
  return false;
}

struct drain_plan {
  std::optional<cause> obstacle{};
  std::vector<resource_name> stopping{}; // they will not run, or have no primary, as the policy allows
  drain_progress progress{};
  std::vector<effect> effects{};
  std::optional<cause> delay{};                                  // the drain is possible, but must not begin yet
  std::vector<std::pair<resource_name, node_name>> promotions{}; // of replicas
};
drain_plan plan_drain(const context& c, const node_name& node, const outage_policy& accepts);

// What it would cost to drain the node and take it offline.
cost cost_of_drain(const context& c, const node_name& node);

struct drain_status {
  enum class phase : std::uint8_t { moving, complete, failed };
  phase is{};
  cause why{}; // what it waits for, or why it has failed
};
drain_status assess_drain(const context& c, const node_name& node, const drain_progress& p,
                          const outage_policy& accepts);

inline effect undo_drain(const node_name& node) {
  return release{claim_kind::standby, node.text};
}

} // namespace troupe::operations
