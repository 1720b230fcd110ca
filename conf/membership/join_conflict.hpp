// Whether a repeated join asks for the same node as the one that is configured.
#pragma once

#include "messages/command/enrollment.hpp"
#include "messages/config/config.hpp"

namespace troupe::conf {

command::node_role role_of(const config::node& n);

// Empty if they agree. An empty site or address list in `wanted` agrees with any.
std::string join_conflict(const config::node& configured, const config::node& wanted);

} // namespace troupe::conf
