// What the commands that create directives share.
#pragma once

#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

// The one node on which the resource or group is active, or promoted.
result<node_name> current_node(const console::cluster_status& c, const std::string& subject, bool promoted);

// The scheduler's choice among the other nodes.
result<node_name> best_other_node(const talk_options& o, const console::cluster_status& c, const std::string& subject);

} // namespace troupe::cli
