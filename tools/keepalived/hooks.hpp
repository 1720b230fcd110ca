// The notify scripts of a service as hooks.
#pragma once

#include "tools/keepalived/services.hpp"

namespace troupe::keepalived {

// `node_count` is the number of imported files. A hook that not all of those nodes have names its nodes.
[[nodiscard]] std::vector<config::hook> hooks_of(const service& s, std::size_t node_count, notes& found);

} // namespace troupe::keepalived
