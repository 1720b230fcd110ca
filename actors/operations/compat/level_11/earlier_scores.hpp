// Up to level 11, a rolling update compares a replica's promotion score with its own earlier one. From
// feature::successors on, these functions do nothing.
#pragma once

#include "actors/operations/cost.hpp"

namespace troupe::operations::rolling_core {

// Notes the scores that the replicas on this node have before it is patched.
void remember_scores(const cluster::state& s, const node_name& node, rolling_history& history);

// One of these replicas has a score that is far below its own earlier one.
std::optional<cause> lagging_successor(const cluster::state& s, const rolling_update_progress& p,
                                       const std::vector<successor>& promotions);

} // namespace troupe::operations::rolling_core
