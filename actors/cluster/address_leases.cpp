#include "actors/cluster/address_leases.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

bool is_address(const state& s, const resource_name& resource) {
  const auto* configured = s.has(feature::addresses) ? standing_of(s, resource) : nullptr;
  const auto* defined = configured != nullptr ? definition_of(s, resource, configured->defined_at) : nullptr;
  return defined != nullptr && config::is_address(*defined);
}

bool has_expired_lease(const state& s, const node_name& node) {
  const auto* lease = s.find(address_lease_key{node});
  return lease != nullptr && lease->value.expired;
}

std::vector<holder_key> guarded_addresses(const state& s, const node_name& node) {
  std::vector<holder_key> holders;
  const auto* lease = s.find(address_lease_key{node});
  if (lease == nullptr) return holders;
  for (const auto& held : lease->value.addresses)
    if (held.how == address::protection::guarded) holders.push_back({held.resource, 0, node, member_of(s, node)->boot});
  return holders;
}

bool proves_expiry(const address::lease_record& lease, const std::vector<node_name>& lapsed_at) {
  const auto has_lapsed = [&](const node_name& voter) { return std::ranges::count(lapsed_at, voter) > 0; };
  return std::ranges::all_of(lease.terms, [&](const address::lease_terms& terms) {
    const auto lapses = static_cast<std::size_t>(std::ranges::count_if(terms.voters, has_lapsed));
    return lapses >= votes_to_expire(terms.voters.size());
  });
}

} // namespace troupe::cluster
