// Adds the findings that nodes have published (cluster/reports/node_findings.hpp) to a status, so that every node shows
// the same ones. Pure.
#pragma once

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

using cluster::fence_trouble_attribute;

// Appends the findings of online nodes, and sets member_line::cut_from.
void add_published_findings(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
