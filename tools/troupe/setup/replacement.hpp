// `troupe token create --replace NODE`. The cluster decides at the join whether a token replaces a node
// (actors/console/enrollment/admission.cpp). These checks only report the same obstacles before the token is created.
#pragma once

#include "messages/console/console.hpp"
#include "tools/client/ask.hpp"

namespace troupe::cli::setup {

// The names of the fence devices that target the node.
std::vector<std::string> devices_of(const config::cluster& c, const node_name& node);

// A grant for one join under the node's name, in the node's role.
std::expected<command::token_grant, no_answer> replacement_grant(const console::cluster_status& status,
                                                                 const config::cluster& c, const node_name& node);

// What the new machine inherits, and what to check before it joins.
std::string replacement_advice(const config::cluster& c, const node_name& node);

// "unknown node 'n9'; ..." with the nearest name.
std::string unknown_node_text(const config::cluster& c, const node_name& node);

} // namespace troupe::cli::setup
