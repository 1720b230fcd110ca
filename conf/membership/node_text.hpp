// Edits of the text of a node.toml. They keep the operator's other keys and comments.
#pragma once

#include "conf/node_file.hpp"

namespace troupe::conf {

value address_list(const std::vector<config::address>& addresses);

// Replaces all [seed.NAME] sections. Seeds that are written as inline tables or dotted keys stay.
std::string with_seeds(const std::string& text, const std::vector<seed>& seeds);
// False if with_seeds() would leave a seed, or change another key: it takes a line in a multi-line string for a header.
bool can_replace_seeds(const std::string& text);

} // namespace troupe::conf
