// Finds scripts that cause a failover by stopping Keepalived.
#pragma once

#include "tools/keepalived/input.hpp"
#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

// Reads the copies of the tracked scripts and notify scripts, which lie in the directory of the node's file.
void report_script_effects(const node_file& main, const settings& node, const file_access& files, notes& found);

} // namespace troupe::keepalived
