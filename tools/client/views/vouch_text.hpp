// The question before an operator's word counts as a proof of death of that boot. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <string>

namespace troupe::cli {

std::string vouch_text(const console::cluster_status& c, const console::member_line& m, log_index boot);

// The answer to a word that half of the voters has taken, as `s` was before it.
std::string word_for_half_text(const console::node_status& s, const node_name& target);

} // namespace troupe::cli
