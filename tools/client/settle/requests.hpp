// Whether a request has had its effect. A cluster can be idle without that: in maintenance, or when a constraint or a
// later request overrules it. Pure.
#pragma once

#include "tools/client/settle/assess.hpp"

namespace troupe::cli::settle {

// Assumes that no action is pending for the request's resources.
verdict assess_request(const console::cluster_status& c, const command::directive& request);

} // namespace troupe::cli::settle
