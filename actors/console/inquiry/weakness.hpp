// Findings about a cluster in which everything runs, but which is less redundant than configured: a node that gets no
// resources, a resource that avoids a node, a resource that the next node loss would stop, an unusable fence device.
// Pure.
//
// The scheduler decides whether the next loss stops a resource. There is no finding if the same loss would also stop it
// in a healthy cluster, because the configuration or an operator's request is then the cause.
#pragma once

#include "actors/console/inquiry/published_findings.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// The work of one answer: nodes x resources, times the losses that are supposed. Beyond it only so many losses are.
inline constexpr std::size_t max_supposed = 25'000'000;

// Appends to the findings. `now`: as for add_services().
void add_weaknesses(cluster_status& out, const cluster::state& s, stamp now);
// The resources that one more loss would stop. In a weakened cluster this costs a placement for each node.
void add_next_losses(cluster_status& out, const cluster::state& s, std::size_t work = max_supposed);

} // namespace troupe::console
