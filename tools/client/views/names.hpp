// What a configuration has names for, by kind: what a shell offers who completes a command line. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <set>
#include <string>
#include <string_view>

namespace troupe::cli {

// `kind`: nodes, resources (with groups), alerts, tickets, secrets, or keys, as `troupe set` takes them. Empty: nodes,
// resources and groups.
std::set<std::string> names_in(const config::cluster& c, std::string_view kind);

} // namespace troupe::cli
