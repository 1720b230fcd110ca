// Which replicas are known to lag, by the history of their promotion scores (feature::fallen_scores).
//
// A low score proves nothing, because each agent has its own scale. A replica lags if its score has fallen far below
// its own best one while a primary was running. That ends when the score recovers under a running primary, or when the
// promotion of another replica restores it. So the record outlasts the scores, the instances and the nodes' boots.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The one test for the kernel, placement, the forecast and all texts. Such a replica is never promoted.
bool is_lagging(const state& s, const resource_name& resource, const node_name& node);

// For a replica that lags: "its promotion score has fallen from 1000 to 5".
std::string fall_text(const state& s, const resource_name& resource, const node_name& node);

namespace rules {

// After each command.
void follow_scores(transaction& t, const command::command& c);

// The node's next score is its new baseline.
void forget_fall(transaction& t, const resource_name& resource, const node_name& node);

} // namespace rules
} // namespace troupe::cluster
