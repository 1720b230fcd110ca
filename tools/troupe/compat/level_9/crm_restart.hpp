// `crm_resource --restart` below level 10.
#pragma once

#include "tools/agent_commands/session.hpp"

namespace troupe::agent_commands {

// Returns false if the restart is still in progress after `timeout`.
bool restart_by_directive(session& s, const std::string& subject, const node_name& node, duration timeout);

} // namespace troupe::agent_commands
