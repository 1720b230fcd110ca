// What a switchover moves, where that is now, and the claims that move it. Pure.
#pragma once

#include "actors/diagnosis/effects.hpp"
#include "actors/operations/core.hpp"

namespace troupe::operations::switching {

using node_set = std::set<node_name>;
template <class Value>
using or_cause = std::expected<Value, cause>;

// `promoted`: only instances in that role count.
node_set holding_nodes(const cluster::state& s, const resource_name& r, bool promoted);
node_set assigned_nodes(const cluster::state& s, const resource_name& r, bool promoted);
node_set placed_nodes(const std::vector<command::assignment>& items, const resource_name& r, bool promoted);

bool is_managed_and_wanted(const cluster::state& s, const resource_name& r);

// By the state alone: the node is offline, in standby or in maintenance.
std::optional<cause> node_obstacle(const cluster::state& s, const node_name& node);

// `to` is that of the request, and may be empty.
or_cause<switchover_route> route_of(const cluster::state& s, const switchover& what);

bool goes_to(const cluster::state& s, const switchover_route& route, const node_name& node);

claim ban_from(const switchover_route& route, const node_name& node);

// The other nodes are banned, so that a failed start leads back to the source and not to a node that was not checked.
std::vector<effect> outward_claims(const cluster::state& s, const switchover_route& route);
std::vector<effect> return_claims(const switchover_route& route);

// What the scheduler would assign if the operation ended in this state.
std::vector<command::assignment> placement_without_claims(const context& c, const switchover_route& route);

} // namespace troupe::operations::switching
