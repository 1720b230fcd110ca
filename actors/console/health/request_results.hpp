// Whether a request has had its effect. A cluster can be idle without that: in maintenance, or when a constraint or a
// later request overrules it. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

// A ban of the subject, its group or one of its members from that node; nullptr: there is none.
const directive_line* ban_against_move(const cluster_status& c, const std::string& subject, const node_name& to);

// What blocks the request, with the fix; empty: nothing that the status shows.
std::string request_obstacle(const cluster_status& c, const command::directive& asked);

// Assumes that no action is pending for the request's resources.
settle_verdict assess_request(const cluster_status& c, const command::directive& asked);

} // namespace troupe::console
