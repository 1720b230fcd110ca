// The part of `troupe alert` that is in commands/alert.cpp.
#pragma once

#include "tools/client/ask.hpp"

namespace troupe::cli {

// Sends a test event from this node. An empty name selects all alerts. Returns an exit status.
int test_alerts(const talk_options& talk, const std::string& name);

} // namespace troupe::cli
