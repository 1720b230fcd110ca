// Below level 10, the client ends the automatic stops of a group's members before it starts the group.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli::group_compat {

// Returns why a member stays stopped; empty: none does.
std::string lift_own_stops(const talk_options& given, const console::node_status& s, const std::string& group);

} // namespace troupe::cli::group_compat
