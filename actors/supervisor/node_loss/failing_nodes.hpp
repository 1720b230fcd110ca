// Nodes that are probably lost together with another one, although their own timeout has not expired yet. They get no
// actions: a start would make such a node a holder, which then has to be fenced before the resource can run. Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::supervisor {

inline constexpr std::size_t smallest_mass_loss = 3; // nodes

// The online nodes that do not answer the leader's heartbeat, while a node that was lost within `brake-window` is still
// offline: those of its site, or all of them if together they are a mass loss. A silent node whose address lease has
// expired counts as lost. `responding` is sorted.
std::set<node_name> failing_nodes(const cluster::state& s, const node_name& leader,
                                  const std::vector<node_name>& responding, stamp now);

} // namespace troupe::supervisor
