// For a cluster.toml that is written before the nodes have joined, and so cannot contain their keys. Pure.
#pragma once

#include "conf/toml/tree.hpp"
#include "messages/config/config.hpp"

namespace troupe::conf {

// A node that the file omits is added as it is. Any other node gets the omitted keys that `troupe join` has set.
void add_active_nodes(value& root, const config::cluster& active);

} // namespace troupe::conf
