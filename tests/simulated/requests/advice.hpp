// The rule that the cluster accepts each command that `status` advises.
#pragma once

#include "tests/simulated/requests/test_cluster.hpp"

namespace troupe::sim::request_matrix {

// Asks for the status, and sends each command to its own copy of the cluster. Returns violations and the commands.
[[nodiscard]] facts follow_advice(test_cluster& c);

} // namespace troupe::sim::request_matrix
