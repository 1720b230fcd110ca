// What `status` and `why` say about a node and the devices that shut nodes out of a storage.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

#include <optional>
#include <string>

namespace troupe::console {

// nullopt: it is let in, needs not be, or is away and was not shut out.
std::optional<finding> storage_finding(const cluster::state& s, const node_name& node);

// Of a node that waits for a proof and has no other devices, while shutting it out would free nothing.
finding insufficient_storage_fencing(const cluster::state& s, const node_name& node);

} // namespace troupe::console
