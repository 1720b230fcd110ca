// Edits of the text of a node.toml. They keep the operator's other keys and comments.
#pragma once

#include "conf/node_file.hpp"

namespace troupe::conf {

value address_list(const std::vector<config::address>& addresses);

// Replaces all [seed.NAME] sections. Seeds that are written as inline tables or dotted keys stay.
std::string with_seeds(const std::string& text, const std::vector<seed>& seeds);

} // namespace troupe::conf
