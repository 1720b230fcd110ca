// Whether a request has had its effect. A cluster can be idle without that: in maintenance, or when a constraint or a
// later request overrules it. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

// What blocks the request, with the fix; empty: nothing that the status shows.
std::string request_obstacle(const cluster_status& c, const command::directive& asked);

// Assumes that no action is pending for the request's resources.
settle_verdict assess_request(const cluster_status& c, const command::directive& asked);

} // namespace troupe::console
