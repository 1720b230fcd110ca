// What `pair-failover` means for the loss of a node. Plans, `status` and operations share these. Pure.
#pragma once

#include "actors/cluster/addresses/plain_pair.hpp"

namespace troupe::cluster {

// The addresses whose key acts, sorted.
[[nodiscard]] std::vector<resource_name> pair_addresses(const state& s);

// There are such addresses, and no other resources. So no failover needs fencing or quorum.
[[nodiscard]] bool has_only_pair_addresses(const state& s);

// Whatever the node may hold, or has not probed, is such an address. So nothing waits for its fencing.
[[nodiscard]] bool holds_only_pair_addresses(const state& s, const node_name& node);

// The addresses that the node is allowed and fit to serve without its peer, by its last reports.
[[nodiscard]] std::set<resource_name> servable_alone(const state& s, const node_name& node);

// The node may go offline although it has the only vote: its peer stays, and no resource needs quorum.
[[nodiscard]] bool pair_can_spare(const state& s, const node_name& going, log_index asking);

} // namespace troupe::cluster
