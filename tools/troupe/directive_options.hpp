// What the commands that create directives share.
#pragma once

#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

// Why the cluster cannot take this kind of directive; empty: it can.
std::string why_unsupported(const console::node_status& s, command::directive_kind kind);

// Prints the warning, and asks on a terminal. False: the operator has declined.
bool accepts_warning(const talk_options& o, const std::string& warning);

// The warning for a standby that leaves no node for resources; empty: one is left.
std::string last_node_warning(const console::cluster_status& c, const std::vector<std::string>& subjects);

// The one node on which the resource or group is active, or promoted.
result<node_name> current_node(const console::cluster_status& c, const std::string& subject, bool promoted);

// The nodes on which it would be active, or promoted, after this ban.
result<std::set<node_name>> nodes_after_ban(const talk_options& o, const console::cluster_status& c,
                                            const command::directive& ban);

// The scheduler's choice among the other nodes.
result<node_name> best_other_node(const talk_options& o, const console::cluster_status& c, const std::string& subject);

} // namespace troupe::cli
