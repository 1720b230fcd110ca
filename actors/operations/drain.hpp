// The step that empties a node without giving up the last working copy of a resource. Pure.
//
// plan_drain() asks for its cost first. The core then commits its effects and progress, and calls assess_drain() until
// it finds no hindrance, or a final one. To undo the drain, end the operation or commit undo_drain().
#pragma once

#include "actors/operations/cost.hpp"
#include "actors/operations/stability.hpp"

#include <functional>

namespace troupe::operations {

// Whether the operation accepts an outage.
using outage_policy = std::function<bool(const loss&)>;
inline bool accept_none(const loss&) {
  return false;
}

struct drain_plan {
  std::optional<cause> obstacle{};
  std::vector<resource_name> stopping{}; // they will not run, or have no primary
  drain_progress progress{};
  std::vector<effect> effects{};
  std::optional<cause> delay{}; // the drain is possible, but must not begin yet
};
drain_plan plan_drain(const context& c, const node_name& node, const outage_policy& accepts);

// What it would cost to drain the node and take it offline.
cost cost_of_drain(const context& c, const node_name& node);

// Unset: the node is empty, and its resources work elsewhere and are stable.
std::optional<hindrance> assess_drain(const context& c, const node_name& node, const drain_progress& p,
                                      const outage_policy& accepts);

// The successors of the primaries on a draining node whose demotion has not begun. Agents change scores after that.
std::vector<successor> coming_promotions(const cluster::state& s, const node_name& node);

inline effect undo_drain(const node_name& node) {
  return release{claim_kind::standby, node.text};
}

} // namespace troupe::operations
