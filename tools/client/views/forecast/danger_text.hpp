// What an order would take away, in words: before a person is asked, and as a warning to a script. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <optional>
#include <string>

namespace troupe::cli {

inline constexpr std::size_t max_dangers = 20; // lines that a reader takes in

// `troupe fence` of a node that talks to the cluster; empty: it does not, and there is nothing to lose.
std::string shot_text(const console::cluster_status& c, const node_name& node, command::fence_mode mode);

// What a new configuration removes, and which running services it stops, a line each; empty: nothing.
std::string losses_text(const console::plan_answer& p);

// The members that are here now, as far as this node hears. Of one that belongs to a cluster.
std::vector<node_name> heard_by(const console::node_status& s);

// What ends with the whole cluster.
std::string shutdown_text(const console::node_status& s);

// No order of his can be carried out now, and what is known of a node is old.
std::string unled_refusal(const console::node_status& s, const node_name& about);

} // namespace troupe::cli
