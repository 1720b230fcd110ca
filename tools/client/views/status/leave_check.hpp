// Whether `troupe leave` may stop a node that has not joined, and so cannot request an operation. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <string>

namespace troupe::cli {

// The reason to refuse, given the status of the node that would leave. Empty: it may leave.
std::string why_not_leave(const console::node_status& status);

} // namespace troupe::cli
