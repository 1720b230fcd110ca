// Answers to the questions of agents. They read only the records that they concern, without a copy of the state. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "messages/config/config.hpp"
#include "messages/console/console.hpp"

#include <memory>
#include <set>
#include <string>

namespace troupe::console {

// The part of a configuration that concerns one resource or group, for the questions of agents.
// `id` itself, the resources and groups that have it as their name or clone ID, and the rest of those groups. There may
// be a few more: "db-clone" selects db whether or not that is a clone, and "db:1" selects db too.
std::set<std::string> names_concerning(const config::cluster& c, const std::string& id);

// Has those resources and groups, the orders that give them a clone-min, the nodes, the fence devices, and of the
// cluster's settings only the name, the fencing policy and the default stickiness.
config::cluster excerpt_of(const config::cluster& c, const std::string& id);

// The configuration as the agent of one instance sees it (actors/cluster/retired_settings.hpp).
// `instance` is the agent's OCF_RESOURCE_INSTANCE, and may be empty. The result is the active configuration, unless
// that instance on `node` has retired settings:
//   - If it was removed or replaced, the resources and constraints are those of the last version that had it.
//   - Otherwise its resource gets back what it has lost of `clone`, `promotable` and `notify`.
std::shared_ptr<const config::cluster> configuration_for_agent(const cluster::state& s, const std::string& instance,
                                                               const node_name& node);

// A part of the status (see status_scope), read from the records without a copy of the state. Its lines equal those of
// the whole status, apart from the fields of a member that need a judgement, such as `unprovable`.
// `now` is cluster time. The result has dates.
cluster_status partial_status(const cluster::state& s, const own_knowledge& known, stamp now, status_scope scope,
                              const std::string& resource = {}, const std::string& caller = {});

} // namespace troupe::console
