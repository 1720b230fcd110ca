// Which node executes a fence attempt, and why the leader postpones one.
// The rules that follow from the state alone are in cluster/fence_conflicts.
#pragma once

#include "actors/cluster/fencing/fence_conflicts.hpp"

namespace troupe::supervisor {

std::string obstacle_text(const cluster::fence_obstacle& obstacle, const node_name& target);
std::string quorum_loss_text(const node_name& target);

// A node whose vote is needed after the attempt and is not available yet: an online voter among `silent`, a node that
// has rejoined and is about to be elected, or a voter that was recently fenced after it had left.
std::optional<node_name> missing_vote(const cluster::state& s, const command::fence_attempt& wanted,
                                      const std::vector<node_name>& silent);

} // namespace troupe::supervisor
