// What the commands that create directives share.
#pragma once

#include "tools/troupe/settling.hpp"

namespace troupe::cli {

void add_reason_option(CLI::App& sub, std::string& note);

// Why the cluster cannot take this kind of directive; empty: it can.
std::string why_unsupported(const console::node_status& s, command::directive_kind kind);

// The one node on which the resource or group is active, or promoted.
result<node_name> current_node(const console::cluster_status& c, const std::string& subject, bool promoted);

// The scheduler's choice among the other nodes.
result<node_name> best_other_node(const talk_options& o, const console::cluster_status& c, const std::string& subject);

} // namespace troupe::cli
