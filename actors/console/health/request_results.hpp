#pragma once

#include "actors/diagnosis/diagnosis.hpp"

namespace troupe::console {

// Whether a request has had its effect, if no action is pending for its resources. A cluster can be idle without that:
// in maintenance, or when a constraint or a later request overrules it.
settle_verdict assess_request(const cluster_status& c, const diagnosis::cluster_diagnosis* found,
                              const command::directive& asked);

} // namespace troupe::console
