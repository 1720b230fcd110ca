// Groups findings so that one cause is one problem. Pure.
//
// Findings about the same node, resource or device form a group, led by the kind that comes first in kinds.hpp. Without
// quorum, all node groups join the quorum group. A resource that waits is traced along its dependencies to a group,
// and is only counted there.
#pragma once

#include "messages/console/console.hpp"
#include "messages/findings/catalog.hpp"

namespace troupe::console {

// The worst first. A notice is a problem without consequences. `found` must be described.
[[nodiscard]] std::vector<problem> group_by_cause(const node_status& s, std::vector<finding> found);

} // namespace troupe::console
