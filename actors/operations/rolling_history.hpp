// What a rolling update remembers from node to node, so that a bad patch stops before the last working node. Pure.
//
// Below level 11 the record has no history. The rules then use the beginning of the operation, and ignore scores.
#pragma once

#include "actors/operations/drain.hpp"

namespace troupe::operations::rolling_core {

// Finds the resources that have no other node now, and the scores of the replicas.
rolling_history survey(const context& c, const std::vector<node_name>& nodes);

// Notes the scores that the replicas on this node have before it is patched.
void remember_scores(const cluster::state& s, const node_name& node, rolling_history& history);

// The outages that --allow-outage accepts.
outage_policy accepted_outages(const context& c, const rolling_update& what, const rolling_update_progress& p);

// A resource has failed there, or the node was lost.
std::optional<cause> failure_on_patched_node(const context& c, const rolling_update_progress& p);

using promotion_list = decltype(drain_plan::promotions);

// The successors of the primaries on a draining node whose demotion has not begun. Agents change scores after that.
promotion_list coming_promotions(const cluster::state& s, const node_name& node);

// One of these replicas has a score that is far below its own earlier one.
std::optional<cause> lagging_successor(const cluster::state& s, const rolling_update_progress& p,
                                       const promotion_list& promotions);

} // namespace troupe::operations::rolling_core
