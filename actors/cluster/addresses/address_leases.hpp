// Questions about the leases of addresses. docs/internals/safety-addresses.md has the protocol.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The configured resource has the agent troupe:address.
[[nodiscard]] bool is_address(const state& s, const resource_name& resource);

// No address starts on the node until it has confirmed that the freed ones are gone.
[[nodiscard]] bool has_expired_lease(const state& s, const node_name& node);

// The holders that the expiry of the node's lease would free.
[[nodiscard]] std::vector<holder_key> guarded_addresses(const state& s, const node_name& node);

// The nodes that grant a lease, sorted. These are the voters, or both nodes of a pair.
[[nodiscard]] std::vector<node_name> lease_voters(const state& s);
// The same for one holder. It needs no other node's grant once a graceful shutdown has left too few of them.
[[nodiscard]] std::vector<node_name> lease_voters(const state& s, const node_name& holder);

// Any set of voters that can grant overlaps any set that can prove the expiry. Of an even number, half can grant, so
// a holder keeps its address while it fences the other half.
[[nodiscard]] constexpr std::size_t votes_to_expire(std::size_t voters) {
  return voters / 2 + 1;
}
[[nodiscard]] constexpr std::size_t votes_to_grant(std::size_t voters) {
  return voters - voters / 2;
}

// Lapses at these voters prove that the lease has expired, whichever of its terms the holder uses.
[[nodiscard]] bool proves_expiry(const address::lease_record& lease, const std::vector<node_name>& lapsed_at);

} // namespace troupe::cluster
