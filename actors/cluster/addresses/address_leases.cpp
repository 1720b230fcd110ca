#include "actors/cluster/addresses/address_leases.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

bool is_address(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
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

std::vector<node_name> lease_voters(const state& s) {
  std::vector<node_name> out;
  for (const auto& v : s.constitution().voters) out.push_back(v.node);
  const auto& nodes = s.config().value.nodes;
  const auto could_vote = [](const config::node& n) { return !n.witness && !n.light && n.voter.value_or(true); };
  if (out.size() != 1 || nodes.size() != 2 || !std::ranges::all_of(nodes, could_vote) ||
      config::find_node(s.config().value, out.front()) == nullptr)
    return out;
  return {std::min(nodes[0].name, nodes[1].name), std::max(nodes[0].name, nodes[1].name)};
}

std::vector<node_name> lease_voters(const state& s, const node_name& holder) {
  auto all = lease_voters(s);
  const auto is_gone = [&](const node_name& node) {
    const auto* m = member_of(s, node);
    return m == nullptr || // removed, but still a voter
           std::holds_alternative<left>(m->here) || std::holds_alternative<detached>(m->here) || is_lost_or_dead(*m);
  };
  if (is_gone(holder)) return all;
  const auto remaining = all.size() - static_cast<std::size_t>(std::ranges::count_if(all, is_gone));
  return remaining < votes_to_grant(all.size()) ? std::vector{holder} : all;
}

bool proves_expiry(const address::lease_record& lease, const std::vector<node_name>& lapsed_at) {
  const auto has_lapsed = [&](const node_name& voter) { return std::ranges::count(lapsed_at, voter) > 0; };
  return std::ranges::all_of(lease.terms, [&](const address::lease_terms& terms) {
    const auto lapses = static_cast<std::size_t>(std::ranges::count_if(terms.voters, has_lapsed));
    return lapses >= votes_to_expire(terms.voters.size());
  });
}

} // namespace troupe::cluster
