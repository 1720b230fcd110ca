// Where each unit goes and what role it takes: assignment, and roles.
//
// A unit is assigned once. Before it, everything that it is colocated with is; the wishes of what is colocated with it
// count, attenuated. The order is by priority, then that of the configuration. The roles of a promotable clone are
// chosen as the last step of its own assignment, because what is assigned later may depend on them.
#pragma once

#include "actors/scheduler/engine/scores.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace troupe::scheduler {

// A colocation between units, also those that groups and containers imply.
struct unit_colocation {
  unit_id dependent, primary;
  role dependent_role = role::unknown, primary_role = role::unknown;
  std::int32_t weight = 0;
  std::int32_t node_attribute = -1;
  bool influence = true; // the dependent's wishes count even while the primary is active
  constraint_id origin;  // none: implied
  bool draws = true;     // the dependent's wishes are the primary's, too
  resource_id primary_member{};
};

inline bool same_colocation(const unit_colocation& a, const unit_colocation& b) {
  return a.dependent == b.dependent && a.primary == b.primary && a.weight == b.weight && a.origin == b.origin;
}

std::vector<unit_colocation> resolve_colocations(const facts& f);

// --- the result ---
struct node_prospect : node_state { // as it will be, if connections come up as assigned
  std::int32_t assigned = 0;        // resources in this run
  amounts free{};                   // capacity
};

struct placed {
  node_id node;
  role next = role::unknown;
  std::string next_reason;
  bool managed = true;
  bool done = false;         // assigned, perhaps to no node
  std::int32_t priority = 0; // of an instance: its promotion score
  std::int64_t rank = 0;     // the same with its node's, and the wishes of what is to be with it: by this it was chosen
  std::uint32_t step = 0;    // it was settled when it was the turn of this position of `top`
  bool by_count = false;     // only the number of resources decided between nodes
  bool counted_early = false; // it counted for its present node before its turn
};

struct assignment {
  table<unit_id, placed> units;
  table<node_id, node_prospect> nodes;
  std::vector<unit_colocation> colocations;
  std::vector<unit_colocation> binding_primaries; // those that run in a circle: here the primary keeps to them
  std::set<unit_id> torn;                         // of `top`: primaries that could not; see circles.cpp
  score_sheet considered;                         // the final scores
  std::size_t wishes_read = 0;                    // a measure of the work: how often a unit was asked for its wishes
};

// `torn`: as earlier runs on the same facts have answered.
assignment place(const facts& f, score_sheet scores, const std::set<unit_id>& torn = {});

} // namespace troupe::scheduler
