// Inspects the nodes, and creates and removes Troupe's files on them.
#pragma once

#include "conf/node_file.hpp"
#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

// Records the nodes in the session's state, and adds blockers. Changes nothing.
void inspect_nodes(session& s, const config::cluster& target);
// Adds blockers for the recorded nodes that are unreachable, or where stopping `units` would stop something else.
void check_nodes(session& s, const std::string& units);

std::string boot_of(const node_record& node);
conf::node_file settings_of(const node_record& node); // from its earlier node.toml, or the defaults

// Makes this node the coordinator. Fails if a takeover has begun on another node.
void claim_nodes(const session& s);
void unclaim_nodes(const session& s);

// Gives each node in `target` the port of its existing node.toml.
void use_configured_ports(const session& s, config::cluster& target);
// Creates keys and node.toml, and starts trouped. Puts the keys into `target`.
void set_up_nodes(const session& s, config::cluster& target);
// Stops trouped, and moves its data and node.toml to the state directory. Keys stay.
void tear_down_nodes(const session& s);

} // namespace troupe::cli::takeover
