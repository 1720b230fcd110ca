// A failure says nothing about a resource whose agent or parameters have changed since, so its record expires.
// Records of failures that cost a node stay: they keep a resource from taking down one node after another.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Called when the agent or the parameters of a resource have changed. An instance that has failed or has an open action
// keeps its node's record, because its recovery still depends on it.
void expire_failures(transaction& t, const resource_name& resource);

// The same for one node.
void expire_failure(transaction& t, const failure_key& key);

// Called when the holder of an instance has been erased, while the definition that it had still exists.
void expire_failures_of_instance(transaction& t, const holder_key& freed, log_index definition);

} // namespace troupe::cluster::rules
