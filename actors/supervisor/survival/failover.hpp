// Reads the plan for a loss of nodes: do the resources recover, and if not, why? Pure.
#pragma once

#include "actors/supervisor/actions/plan.hpp"

namespace troupe::supervisor {

// The resources that should run, or be promoted, and do not.
std::optional<console::failover_obstacle> present_outage(const cluster::state& s);

// Makes each instance whose start has failed ineligible for promotion. A plan assumes that its next start succeeds, so
// its old score would take the primary from the replica that really takes over.
command::attributes doubtful_promotion_scores(const cluster::state& s);

// The addresses that are served now, and that either node of a plain pair would serve alone.
std::vector<resource_name> surviving_pair_addresses(const cluster::state& s);

// Unset if every resource that runs in `before` has a healthy instance in the same role at the end of the plan.
// Of several causes, the one that comes first in obstacle_kind is named.
std::optional<console::failover_obstacle> failover_obstacle_of(const cluster::state& before, const plan& made);

} // namespace troupe::supervisor
