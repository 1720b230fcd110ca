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

// The question before an operator's word counts as a proof of death of that boot.
std::string vouch_text(const console::cluster_status& c, const console::member_line& m, log_index boot);

// The answer to a word that half of the voters has taken, as `s` was before it.
std::string word_for_half_text(const console::node_status& s, const node_name& target);

// Whether `troupe leave` may stop a node that has not joined, and so cannot request an operation.

// The reason to refuse, given the status of the node that would leave. Empty: it may leave.
std::string why_not_leave(const console::node_status& status);

} // namespace troupe::cli
