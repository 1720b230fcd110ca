// Kernel rules for the cases in which the state of a resource on a node becomes unknown and must be probed again.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Adds the resources to those that the node has yet to probe.
void request_probes(transaction& t, const node_name& node, std::vector<resource_name> resources);

// The two steps by which a join makes the cluster forget what an earlier session was doing.
void end_acts_of(transaction& t, const node_name& node, log_index boot);
std::vector<resource_name> everything_to_probe(const state& s, const node_name& node);

// Gives the assignment a new version, so that the kernel refuses a start that was planned before [K5].
void invalidate_planned_starts(transaction& t, const resource_name& resource);

// The node is configured, but has never joined. It must probe the resources that are added meanwhile, because it may
// bring them along. It never becomes unprobed for an older resource, whose failover it would delay.
bool has_never_joined(const state& s, const node_name& node);

// The node is offline but not fenced, so any resource may be active there.
bool is_unfenced_offline(const state& s, const node_name& node);

// Marks newly configured resources as not probed on a node for which is_unfenced_offline() is true.
void await_offline_probes(transaction& t, const node_name& node, std::vector<resource_name> added);

// Called when a resource gets a new definition, after the new configuration is installed.
struct redefinition {
  resource_name resource;
  bool parameters_changed = false;
  bool becomes_managed = false;
};
void after_redefinitions(transaction& t, const std::vector<redefinition>& changes);

// Called when `stopped` has stopped, before its holder is freed. If the instance had a removed or outdated definition,
// a newer resource that a probe found on the same node may have been the same service.
void reprobe_after_stop(transaction& t, const holder_key& stopped);

} // namespace troupe::cluster::rules
