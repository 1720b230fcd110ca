// `troupe token create --api`. The token never leaves this process, except as output.
#pragma once

#include "tools/troupe/setup/queries.hpp"

namespace troupe::cli::setup {

// Prints the result, and returns the exit status.
int create_api_token(const talk_options& o, const console::node_status& status, const config::cluster& c,
                     const std::string& name, duration lifetime);

} // namespace troupe::cli::setup
