// Reads the metadata of this node's agents.
#pragma once

#include "actors/console/checks/change_check.hpp"
#include "conf/conflicts/conflicts.hpp"

#include <functional>

namespace troupe::console::checks {

// Calls use() within inquiry_patience. An agent that is missing or does not answer in time is left out.
void with_agent_traits(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       const std::string& path, const installed_agents& installed, conf::agent_names names,
                       const std::function<void(const conf::agent_traits&)>& use);

} // namespace troupe::console::checks
