// Below level 11, the client ends the requests of a group's members that would override its start or stop of the group.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli::group_compat {

// Returns why a member would not follow the request; empty: all will.
std::string lift_member_requests(const talk_options& given, const console::cluster_status& c,
                                 const command::directive& request);

} // namespace troupe::cli::group_compat
