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

std::optional<cause> failure_on_patched_node(const context& c, const rolling_update_progress& p);

// The drain would promote a replica whose score is far below its own earlier one.
std::optional<cause> lagging_successor(const cluster::state& s, const rolling_update_progress& p,
                                       const drain_plan& planned);

} // namespace troupe::operations::rolling_core
