// What makes the cluster weaker than it is configured although everything that is wanted runs: a node that gets nothing
// to do, a service that is kept from a node, a service that the next loss would stop, a fence device that cannot be
// used. Each with its way out. Pure.
//
// Whether one more loss stops something is place()'s word, asked of the state as it would be then. What it would stop
// as well if all nodes were here and nothing had failed is as configured, and no finding; an operator's directives
// count as configured.
#pragma once

#include "actors/console/inquiry/published_findings.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// The work of one answer: nodes x resources, times the losses that are supposed. Beyond it only so many losses are.
inline constexpr std::size_t max_supposed = 25'000'000;

// Appends to the findings. `now`: as for add_services().
void add_weaknesses(cluster_status& out, const cluster::state& s, stamp now);
// The resources that one more loss would stop. In a weakened cluster this costs a placement for each node.
void add_next_losses(cluster_status& out, const cluster::state& s, stamp now, std::size_t work = max_supposed);

} // namespace troupe::console
