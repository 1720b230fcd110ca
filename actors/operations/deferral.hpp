// Finds what a request would do if nothing were in maintenance or unmanaged. Pure.
#pragma once

#include "actors/operations/cost.hpp"

namespace troupe::operations {

// The existing resources for which the change from `before` to `after` causes an action only once they are managed.
std::vector<resource_name> deferred_resources(const cluster::state& before, const cluster::state& after,
                                              const observations& seen);

} // namespace troupe::operations
