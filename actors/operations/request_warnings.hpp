// The cost of a request that is carried out in any case, as warnings for its sender. Pure.
#pragma once

#include "actors/operations/core.hpp"
#include "actors/operations/cost.hpp"
#include "messages/operations/summary.hpp"

namespace troupe::operations {

// False: it changes nothing that a plan reads, it is meant to stop everything, or its operation asks for the cost.
bool may_have_cost(const command::body& what);

// Empty if the request costs nothing, or would be refused.
std::vector<explained_cause> warnings_for(const cluster::state& s, const command::command& asked,
                                          const observations& seen);

// The request was weighed in `weighed`, and has become entry `index` of `now`. True: another request came in between.
bool was_overtaken(const cluster::state& weighed, const cluster::state& now, log_index index);

// The cost of all that has happened in between.
std::vector<explained_cause> warnings_since(const cluster::state& weighed, const cluster::state& now,
                                            const observations& seen);

// For a request whose cost could not be determined in time.
explained_cause unknown_cost();

// Finds what a request would do if nothing were in maintenance or unmanaged.

// The existing resources for which the change from `before` to `after` causes an action only once they are managed.
std::vector<resource_name> deferred_resources(const cluster::state& before, const cluster::state& after,
                                              const observations& seen);

} // namespace troupe::operations
