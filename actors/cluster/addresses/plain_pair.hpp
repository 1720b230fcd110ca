// Questions about addresses with `pair-failover`. docs/internals/safety-addresses.md has the rules. Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <optional>

namespace troupe::cluster {

// The cluster has two full nodes and one voter. Only then does the key act.
[[nodiscard]] bool is_plain_pair(const state& s);
// The other node of a plain pair.
[[nodiscard]] std::optional<node_name> peer_in_pair(const state& s, const node_name& node);

[[nodiscard]] bool has_pair_failover(const state& s, const resource_name& resource);  // the key is set
[[nodiscard]] bool fails_over_in_pair(const state& s, const resource_name& resource); // and it acts

// The holder's node is cut off, and its peer sees that it serves the address.
[[nodiscard]] bool is_observed(const state& s, const holder_key& key);

// The kernel would accept a report that this node serves the address.
[[nodiscard]] bool may_adopt(const state& s, const resource_name& resource, const node_name& node);

// nullptr: it is another command.
[[nodiscard]] const address::addresses_served* served_in(const command::body& what);

// Why the state forbids a node to stand in. The first one that applies counts.
enum class prohibition : std::uint8_t {
  maintenance, // or unmanaged, on either node
  stopped,     // or an address that it depends on is, or a ticket is missing
  standby,     // other than that of the node's own shutdown
  banned,      // by a request or a location, also for an address that must run with it
};
// For all addresses with the key that have one.
[[nodiscard]] std::map<resource_name, prohibition> prohibitions_on(const state& s, const node_name& node);

} // namespace troupe::cluster
