// Can this node take over a resource? The one answer for the failover forecast, the warnings of requests, and all
// operations. Pure.
//
// The scheduler decides where a resource may run. If it has no better node, it also chooses one that has failed,
// and a plan assumes that every action succeeds there. So each node that a plan relies on is judged here.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

// If several apply, the first one is the answer.
enum class takeover : std::uint8_t {
  cannot_run,     // the agent has rejected the node, for example because its software is missing
  start_failed,   // the last start there has failed
  promote_failed, // the last promotion there has failed
  no_score,       // its promotion score is missing or negative
  lags,           // its promotion score has fallen (cluster::is_lagging); at level 12, it is far below the primary's
  gated,          // the node runs no action while an earlier fence action may still take effect
  agent_decides,  // nothing speaks against it, but its agent chooses the primary only at the failover
  able,
};

// `role` is the role that it would have there. An instance that already works in this role is able.
takeover judge_successor(const cluster::state& s, const resource_name& resource, const node_name& node,
                         config::role role);

constexpr bool cannot_start(takeover verdict) {
  return verdict <= takeover::start_failed;
}

// For takeover::lags: "its promotion score has fallen from 1000 to 5".
std::string lag_text(const cluster::state& s, const resource_name& resource, const node_name& node);

// A working replica that placement passes over only because it lags.
std::optional<node_name> lagging_replica(const cluster::state& s, const resource_name& resource);

// Makes each instance whose start has failed ineligible for promotion. A plan assumes that its next start succeeds, so
// its old score would take the primary from the replica that really takes over.
std::vector<command::attribute_item> doubtful_promotion_scores(const cluster::state& s);

// --- Agents that elect ---

bool agent_elects(const cluster::state& s, const resource_name& resource);

// The scores that stand for the election of a new primary: an equal one for each candidate. Empty if the agent does not
// elect, or has too few replicas.
std::vector<command::attribute_item> election_scores(const cluster::state& s, const resource_name& resource);
void suppose_election(cluster::transaction& t, const resource_name& resource);

} // namespace troupe::supervisor
