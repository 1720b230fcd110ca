// What an agent's metadata contributes to the search for conflicts, and to the choice between reload and restart.
#pragma once

#include "agents/metadata.hpp"
#include "conf/conflicts/conflicts.hpp"

namespace troupe::agents {

void add_traits(conf::agent_traits& to, const config::agent_ref& agent, const metadata& described);
void add_traits(conf::agent_traits& to, const std::string& fence_agent, const metadata& described);

} // namespace troupe::agents
