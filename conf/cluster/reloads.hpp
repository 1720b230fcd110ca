// Decides which resources a new configuration reloads instead of restarting (actors/cluster/reload.hpp). Pure.
#pragma once

#include "conf/conflicts/conflicts.hpp"

namespace troupe::conf {

// The agents whose metadata decides. Usually there is none.
std::set<config::agent_ref> agents_that_may_reload(const config::cluster& active, const config::cluster& next);

// A resource is omitted, and so restarted, if `traits` does not describe its agent.
std::vector<resource_name> reloadable_resources(const config::cluster& active, const config::cluster& next,
                                                const agent_traits& traits);

} // namespace troupe::conf
