// Why the cluster promotes no replica of a resource that is promoted by score.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/status.hpp"

namespace troupe::console {

// Set if the resource has no primary, and a notification has failed or all its running replicas lag.
std::optional<finding> withheld_promotion(const cluster::state& s, const service_line& line);

} // namespace troupe::console
