// Monitors and timeouts for a new resource, from the actions in its agent's metadata. Pure.
#pragma once

#include "agents/metadata.hpp"
#include "messages/config/config.hpp"

namespace troupe::cli::catalog {

// An advised timeout is a minimum, so it only raises the default. `r` has its agent and its clone options.
void follow_advice(config::resource& r, const agents::metadata& agent);

} // namespace troupe::cli::catalog
