#include "actors/cluster/addresses/address_failover.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

std::vector<node_name> pending_lapses(const state& s, const node_name& holder, const std::set<node_name>& gone) {
  const auto* lease = s.find(address_lease_key{holder});
  if (lease == nullptr) return {};
  std::set<node_name> voters;
  for (const auto& terms : lease->value.terms) voters.insert(terms.voters.begin(), terms.voters.end());
  std::erase_if(voters, [&](const node_name& voter) {
    return voter == holder || gone.contains(voter) || !acting_session(s, voter) ||
           std::ranges::binary_search(lease->value.lapsed_at, voter);
  });
  return {voters.begin(), voters.end()};
}

bool can_prove_expiry(const state& s, const node_name& holder, const std::set<node_name>& gone) {
  const auto* lease = s.find(address_lease_key{holder});
  if (lease == nullptr) return false;
  auto lapses = pending_lapses(s, holder, gone);
  lapses.insert(lapses.end(), lease->value.lapsed_at.begin(), lease->value.lapsed_at.end());
  return proves_expiry(lease->value, lapses);
}

bool can_be_renewed(const address::lease_record& lease, const std::set<node_name>& answering) {
  const auto& voters = lease.terms.back().voters;
  const auto grants = std::ranges::count_if(voters, [&](const node_name& voter) { return answering.contains(voter); });
  return static_cast<std::size_t>(grants) >= votes_to_grant(voters.size());
}

std::set<resource_name> served_without_quorum(const config::model& m, const node_name& holder,
                                              const address::lease_record& lease) {
  std::set<resource_name> out;
  if (lease.revoked || lease.expired || !can_be_renewed(lease, {holder})) return out;
  const auto independent = config::independent_addresses(m);
  for (const auto& held : lease.addresses)
    if (held.how != address::protection::surplus && independent.contains(held.resource)) out.insert(held.resource);
  return out;
}

bool waits_only_for_expiry(const state& s, const node_name& node) {
  const auto* configured = config::find_node(s.config().value, node);
  if (configured == nullptr || configured->is_always_fenced() || s.find(inventory_key{node}) != nullptr) return false;
  if (!std::holds_alternative<lost>(member_of(s, node)->here) || !can_prove_expiry(s, node)) return false;
  std::size_t held = 0;
  for_each_holder_on(s, node, [&](const holder_key&, const holder&) { ++held; });
  return held > 0 && held == guarded_addresses(s, node).size();
}

bool has_only_leased_resources(const state& s) {
  constexpr std::size_t fewest_voters = 3; // of two, the survivor is no majority
  const auto& c = s.config().value;
  if (c.fencing == config::fencing_policy::off || s.constitution().voters.size() < fewest_voters) return false;
  return config::needs_only_leases(s.model());
}

bool fails_over_by_lease(const state& s) {
  return has_only_leased_resources(s) && std::ranges::none_of(s.config().value.nodes, &config::node::is_always_fenced);
}

// The machine may still run. But nothing starts there without an action in the log, and no voter grants it a lease.
bool is_lost_and_removable(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr || !std::holds_alternative<lost>(m->here)) return false;
  // A node of a plain pair can stand in without an action in the log.
  if (is_plain_pair(s) && std::ranges::any_of(s.config().value.resources, &config::resource::pair_failover))
    return false;
  if (s.config().value.fencing == config::fencing_policy::devices || is_guest(s, node)) return false;
  return !is_braked(s, *m) && !is_unclean_if_lost(s, node) && config::needs_only_leases(s.model());
}

std::vector<holder_key> released_addresses(const state& after, const std::vector<record_key>& touched) {
  std::set<holder_key> released;
  for (const auto& key : touched)
    if (const auto* held = std::get_if<holder_key>(&key); held != nullptr && after.find(*held) == nullptr)
      released.insert(*held);
  return {released.begin(), released.end()};
}

} // namespace troupe::cluster
