// Reads the plan for a loss of nodes: which resources recover, and why do the others not? Pure.
#pragma once

#include "actors/diagnosis/effects.hpp"

namespace troupe::diagnosis {

// The resources that should run, or be promoted, and do not.
[[nodiscard]] std::optional<console::failover_obstacle> present_outage(const cluster::state& s);

// The addresses that are served now, and that either node of a plain pair would serve alone.
[[nodiscard]] std::vector<resource_name> surviving_pair_addresses(const cluster::state& s);

// Unset if every resource that serves in `before` does so in the same role at the end of the plan. Of several causes,
// the one that comes first in obstacle_kind is named. `present` is the census of `before`.
[[nodiscard]] std::optional<console::failover_obstacle>
failover_obstacle_of(const cluster::state& before, const census& present, const supervisor::plan& made);

// `calm` is the plan of `before` without the loss. `cut_off`: the lost nodes keep running without a network.
[[nodiscard]] console::loss_effects effects_of_loss(const cluster::state& before, const supervisor::plan& calm,
                                                    const supervisor::plan& made, bool cut_off);

// The resources that would have no node after the loss of this one, although they would have one in a healthy cluster.
// Unlike a plan, this assumes that quorum and fencing survive. It changes `copy` only temporarily.
[[nodiscard]] std::vector<resource_name> without_successor(cluster::state& copy, const node_name& lost);

} // namespace troupe::diagnosis
