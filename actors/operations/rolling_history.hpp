// What a rolling update remembers from node to node, so that a bad patch stops before the last working node. Pure.
//
// The record has no history before its first check. Without one, the rules use the beginning of the operation.
#pragma once

#include "actors/operations/drain.hpp"

namespace troupe::operations::rolling_core {

// Finds the resources that have no other node now.
rolling_history survey(const context& c, const std::vector<node_name>& nodes);

// The outages that --allow-outage accepts.
outage_policy accepted_outages(const context& c, const rolling_update& what, const rolling_update_progress& p);

// A resource has failed there, or the node was lost.
std::optional<cause> failure_on_patched_node(const context& c, const rolling_update_progress& p);

} // namespace troupe::operations::rolling_core
