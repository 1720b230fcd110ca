// What the kernel and the leader's core both need to know about the promotions of a switchover. Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The agent's promotion score, or else the configured one.
std::optional<std::int32_t> effective_score(const state& s, const resource_name& resource, const node_name& node);

// Why a switchover must not promote the replica on `p.to`. Its score must show that it does not lag (replica_lag.hpp).
// It must also be the best replica, or the role would move on.
std::optional<operations::cause> score_obstacle(const state& s, const operations::switched_primary& p);

// The planner and the core of a switchover decide independently, so only the kernel can keep a promotion from
// overtaking a lower score or the decision to return.
bool switchover_forbids_promotion(const state& s, const command::cell& at);

// True if the new primary would lose to the old one only because the agent has left both scores as they were.
bool has_unchanged_scores(const state& s, const operations::switched_primary& p);
void exchange_scores(transaction& t, const operations::switched_primary& p);

} // namespace troupe::cluster
