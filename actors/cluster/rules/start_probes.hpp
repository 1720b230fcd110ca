// Probes before a start that is no failover (feature::start_probes).
//
// While a resource is stopped, somebody may start it by hand on any node. So each online node probes it again when it
// is about to start, and K1 makes the start wait for the answers. A failover, a move and a restart only replace an
// instance, and wait for no probe.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// A failover can leave a resource without a node for a moment, for example an address until there is a new primary.
inline constexpr std::chrono::minutes longest_failover_gap{1};

// Writes the assignments, and requests the probes that they need.
void assign(transaction& t, const std::vector<command::assignment>& items);

// After a cleanup of the resource, or of all if the name is empty.
void probe_before_retry(transaction& t, const resource_name& resource);

// With new parameters, these resources may describe something that already runs on another node.
void probe_changed(transaction& t, const std::set<resource_name>& changed);

// A probe has just added this holder. If no other instance has started, the resource is placed again, so that the
// instance is not stopped for an assignment that did not know of it.
void reconsider_place(transaction& t, const holder_key& found);

} // namespace troupe::cluster::rules
