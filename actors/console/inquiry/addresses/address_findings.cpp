#include "actors/console/inquiry/addresses/address_findings.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <map>

namespace troupe::console {

namespace address_view {

using address::lease_record;
using address::protection;

std::vector<node_name> offline_voters(const cluster::state& s, const node_name& holder, const lease_record& lease) {
  std::set<node_name> offline;
  for (const auto& terms : lease.terms)
    for (const auto& voter : terms.voters)
      if (voter != holder && cluster::member_of(s, voter) != nullptr && !cluster::acting_session(s, voter))
        offline.insert(voter);
  return {offline.begin(), offline.end()};
}

void add_blocked(cluster_status& out, const cluster::state& s, const node_name& node, const lease_record& lease) {
  const auto of_guarded =
      cluster::can_prove_expiry(s, node) ? finding_kind::address_lease_expiring : finding_kind::address_lease_unproved;
  std::map<finding_kind, std::vector<resource_name>> blocked;
  for (const auto& held : lease.addresses) {
    if (cluster::fails_over_in_pair(s, held.resource)) continue;
    const auto of_others =
        held.how == protection::pinned ? finding_kind::address_pinned : finding_kind::address_unguarded;
    blocked[held.how == protection::guarded ? of_guarded : of_others].push_back(held.resource);
  }
  for (const auto& [kind, names] : blocked) {
    finding f{.kind = kind, .node = node, .resources = names};
    if (kind == finding_kind::address_lease_unproved) f.nodes = offline_voters(s, node, lease);
    add(out.findings, std::move(f));
  }
}

void add_lapse(cluster_status& out, const cluster::state& s, const node_name& node, const lease_record& lease,
               stamp now) {
  auto voters = lease.lapsed_at;
  std::erase_if(voters, [&](const node_name& voter) { return !cluster::acting_session(s, voter); });
  if (voters.empty() || span(lease.lapsed_since, now) < lasting_lapse) return;
  add(out.findings, {.kind = finding_kind::address_lease_lapsed, .node = node, .nodes = voters});
}

void add_missing_witness(cluster_status& out, const cluster::state& s) {
  const auto& c = s.config().value;
  const auto voters = cluster::lease_voters(s);
  if (c.nodes.size() < 2 || voters.size() - 1 >= cluster::votes_to_expire(voters.size())) return;
  finding f{.kind = finding_kind::address_needs_witness};
  for (const auto& v : voters)
    if (has_no_power_fencing(s, v)) f.nodes.push_back(v);
  for (const auto& r : c.resources)
    if (config::is_address(r) && !cluster::fails_over_in_pair(s, r.name)) f.resources.push_back(r.name);
  if (cluster::is_plain_pair(s)) {
    const auto independent = config::independent_addresses(s.model());
    const auto first = std::ranges::find_if(f.resources, [&](const auto& r) { return independent.contains(r); });
    if (first != f.resources.end()) f.resource = *first;
  }
  if (!f.nodes.empty() && !f.resources.empty()) add(out.findings, std::move(f));
}

} // namespace address_view

bool has_no_power_fencing(const cluster::state& s, const node_name& node) {
  const auto& c = s.config().value;
  return c.fencing != config::fencing_policy::off && !config::can_be_proved_dead(c, node) &&
         !cluster::is_guest(s, node);
}

void add_address_findings(cluster_status& out, const cluster::state& s, stamp now) {
  using namespace address_view;
  out.fails_over_by_lease = cluster::fails_over_by_lease(s) || cluster::has_only_pair_addresses(s);
  add_missing_witness(out, s);
  for (const auto& [key, lease] : s.all<cluster::address_lease_key>()) {
    const bool online = cluster::acting_session(s, key.node).has_value();
    if (online && lease.value.expired)
      add(out.findings, {.kind = finding_kind::address_lease_expired, .node = key.node});
    else if (online)
      add_lapse(out, s, key.node, lease.value, now);
    else if (lease.value.revoked && has_no_power_fencing(s, key.node))
      add_blocked(out, s, key.node, lease.value);
  }
}

} // namespace troupe::console
