// Whether the cluster can do without a node for a while.
#pragma once

#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

// Checks quorum, and plans the standby. `stopping` receives the resources that no other node can run or promote.
verdict check_spare(const options& o, const node_name& node, std::set<resource_name>& stopping);

} // namespace troupe::cli::rolling
