// Automatic retries of a failed stop. The leader decides when: see supervisor/node_loss/stop_retry_plan.hpp.
//
// A retry that fails is the same failure, not a new one. It leaves the failure record unchanged, so a long outage does
// not raise the fail count, send more alerts, or end the reason for which fencing is withheld.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The instance has failed to stop, no cleanup has followed, and its `on-fail` allows another stop. A stop of such an
// instance is a retry.
bool is_retryable_stop(const state& s, const holder_key& key);

// The open action of the instance is a retry, and has failed.
bool is_failed_retry(const state& s, const holder_key& key, const command::act_done& done);

// Fencing is unlikely to fix this failed stop. See broken_beyond_node().
bool is_spared(const state& s, const resource_name& resource, const node_name& node);

namespace rules {

// Call it for each result of an open action. True: the result needs no further handling.
bool end_stop_retry(transaction& t, const holder_key& key, const command::act_done& done);
// Marks the repeated stops that are in progress and that this cleanup concerns. If one fails, another follows.
void note_cleanup_during_stops(transaction& t, const command::cleanup& c);

} // namespace rules

} // namespace troupe::cluster
