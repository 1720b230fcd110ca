// Findings about addresses: their leases, their tracks, and a plain pair that is apart.
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/console/findings/finders.hpp"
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

namespace tracking_view {

// Services are expected to be down on a node that an operator has taken out of use.
bool is_candidate(const cluster::state& s, const config::resource& r, const node_name& node) {
  using command::directive_kind;
  const auto group = cluster::group_of(s, r.name);
  const auto is_banned = [&](const std::string& subject) {
    return s.find(cluster::directive_key{directive_kind::ban, subject, node}) != nullptr;
  };
  return s.find(cluster::directive_key{directive_kind::standby, node.text}) == nullptr &&
         s.find(cluster::directive_key{directive_kind::maintenance, node.text}) == nullptr && !is_banned(r.name.text) &&
         !is_banned(group) && cluster::wanted_role(s, r, group) != config::role::stopped;
}

bool holds(const cluster::state& s, const config::resource& r, const node_name& node) {
  return s.find(cluster::holder_key{r.name, 0, node, cluster::member_of(s, node)->boot}) != nullptr;
}

std::vector<node_name> nodes_with_mac(const cluster::state& s, const std::string& mac) {
  std::vector<node_name> out;
  for (const auto& [key, record] : s.all<cluster::tracking_key>())
    if (std::ranges::count(record.value.networks, mac, &address::neighbourhood::own_mac) > 0) out.push_back(key.node);
  return out;
}

// The holder, and the nodes in other parts of a network that has split. Empty if there are none.
std::vector<node_name> split_from(const cluster::state& s, address::condition_id link, const node_name& holder,
                                  const address::neighbourhood& own) {
  std::vector<node_name> out;
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    const auto* peer = cluster::neighbourhood_of(s, link, key.node);
    if (peer == nullptr || peer->reached.empty() || own.reached.empty() || own.silent.empty()) continue;
    if (std::ranges::count(peer->silent, holder) > 0 && std::ranges::count(own.reached, key.node) == 0)
      out.push_back(key.node);
  }
  if (!out.empty()) out.insert(out.begin(), holder);
  return out;
}

void add_network_findings(std::vector<finding>& out, const cluster::state& s, const config::resource& r) {
  const auto conditions = cluster::conditions_of(r);
  if (conditions.empty() || !conditions.front().link) return;
  const auto link = conditions.front().id;
  finding silent{.kind = finding_kind::address_network_silent, .resource = r.name};
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    const auto* seen = cluster::neighbourhood_of(s, link, key.node);
    if (seen == nullptr) continue;
    const bool on_holder = holds(s, r, key.node);
    auto found = cluster::reach_of(s, link, key.node);
    if (found.is == cluster::reach::silent) silent.nodes.push_back(key.node);
    if (found.is == cluster::reach::cut_off && (on_holder || is_candidate(s, r, key.node)))
      out.push_back({.kind = on_holder ? finding_kind::address_unreachable : finding_kind::address_network_cut,
                     .node = key.node,
                     .resource = r.name,
                     .nodes = std::move(found.by)});
    if (on_holder) std::ranges::copy(split_from(s, link, key.node, *seen), std::back_inserter(silent.nodes));
    if (on_holder && !seen->other_mac.empty())
      out.push_back({.kind = finding_kind::address_duplicate,
                     .node = key.node,
                     .resource = r.name,
                     .nodes = nodes_with_mac(s, seen->other_mac),
                     .cause = seen->other_mac});
  }
  if (silent.nodes.size() > 1) out.push_back(std::move(silent));
}

} // namespace tracking_view

std::vector<finding> tracking_findings(const cluster::state& s) {
  std::vector<finding> out;
  const auto failed = [](const address::condition_result& each) { return address::has_failed(each.is); };
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    if (!cluster::acting_session(s, key.node) || std::ranges::none_of(record.value.conditions, failed)) continue;
    for (const auto* r : cluster::tracked_on(s.config().value, key.node)) {
      const bool on_holder = tracking_view::holds(s, *r, key.node);
      auto found = condition_finding(*r, key.node, record.value.conditions, on_holder);
      if (found && (on_holder || tracking_view::is_candidate(s, *r, key.node))) out.push_back(std::move(*found));
    }
  }
  if (!s.all<cluster::tracking_key>().empty())
    for (const auto& r : s.config().value.resources)
      if (config::is_address(r)) tracking_view::add_network_findings(out, s, r);
  return out;
}

namespace pair_rows {

// The log's word on the holder no longer applies. Without quorum, its track results are out of date too.
bool is_superseded(const finding& f, const pair_sightings& seen, bool has_quorum) {
  using enum finding_kind;
  if (!seen.contains(f.resource)) return false;
  return (f.kind == no_failover_node && f.node != seen.at(f.resource).serving) || f.kind == no_carrier_on_holder ||
         f.kind == track_failed_on_holder || f.kind == address_unreachable || f.kind == address_duplicate ||
         ((f.kind == no_carrier || f.kind == track_failed) && (!has_quorum || seen.at(f.resource).why));
}

void add_findings(cluster_status& out, const cluster::state& s, const own_knowledge& known,
                  const pair_sightings& seen) {
  const auto peer = cluster::peer_in_pair(s, known.self);
  const auto peers = peer ? std::vector{*peer} : std::vector<node_name>{};
  finding stand_in{.kind = finding_kind::address_stand_in, .node = known.self, .nodes = peers};
  finding cut_off{.kind = finding_kind::address_on_lost_node};
  for (const auto& [resource, each] : seen) {
    if (each.why) out.findings.push_back(*each.why);
    if (each.stands_in && peer) stand_in.resources.push_back(resource);
    if (known.unled || each.serving.empty() || each.serving == known.self) continue;
    if (cluster::is_trusted(*cluster::member_of(s, each.serving))) continue;
    cut_off.node = each.serving;
    cut_off.resources.push_back(resource);
  }
  for (auto* f : {&stand_in, &cut_off})
    if (!f->resources.empty()) add(out.findings, std::move(*f));
  for (const auto& [resource, serves] : known.addresses.overrides.serves)
    if (peer)
      add(out.findings, {.kind = finding_kind::address_overridden,
                         .node = known.self,
                         .resource = resource,
                         .name = serves ? "on" : "off",
                         .nodes = peers});
}

} // namespace pair_rows

void correct_pair_holders(std::vector<holder_line>& holders, const cluster::state& s, const pair_sightings& seen) {
  // A peer that this node does not see may still serve, so its row stays.
  std::erase_if(holders, [&](const holder_line& h) {
    const auto found = seen.find(h.resource);
    return found != seen.end() && (!found->second.why || found->second.why->node == h.node);
  });
  for (auto& h : holders)
    if (seen.contains(h.resource)) h = {h.resource, 0, h.node, phase::unknown, config::role::started};
  for (const auto& [resource, each] : seen)
    if (!each.serving.empty())
      holders.insert(std::ranges::upper_bound(holders, resource, {}, &holder_line::resource),
                     {.resource = resource,
                      .node = each.serving,
                      .now = phase::running,
                      .role = config::role::started,
                      .observed = true,
                      .stands_in = each.stands_in});
  if (!cluster::is_plain_pair(s)) return;
  for (auto& h : holders) h.pair_failover = cluster::has_pair_failover(s, h.resource);
}

static void correct_pair_status(cluster_status& out, const diagnosis::cluster_diagnosis& d) {
  using namespace pair_rows;
  const auto& s = d.state();
  const auto& known = d.knowledge();
  const auto& seen = d.sightings();
  if (seen.empty() && !cluster::is_plain_pair(s)) return;
  correct_pair_holders(out.holders, s, seen);
  const auto& overrides = known.addresses.overrides.serves;
  for (auto& line : out.services) {
    line.pair_failover = cluster::fails_over_in_pair(s, line.resource);
    if (overrides.contains(line.resource)) line.stand_in_override = overrides.at(line.resource);
  }
  std::erase_if(out.findings, [&](const finding& f) { return is_superseded(f, seen, !known.unled); });
  add_findings(out, s, known, seen);
}

void correct_address_status(cluster_status& out, const diagnosis::cluster_diagnosis& d) {
  using enum finding_kind;
  correct_pair_status(out, d);
  const auto& known = d.knowledge();
  if (!known.unled) return;
  std::erase_if(out.findings, [&](const finding& f) {
    const bool of_condition =
        f.kind == no_carrier_on_holder || f.kind == track_failed_on_holder || f.kind == track_failed;
    return of_condition && f.node == known.self && known.addresses.status.addresses.contains(f.resource) &&
           known.addresses.status.addresses.at(f.resource).is_active;
  });
  for (auto& f : own_condition_findings(d.state(), known)) {
    const auto is_same = [&](const finding& old) { return old.kind == f.kind && old.resource == f.resource; };
    if (std::ranges::none_of(out.findings, is_same)) out.findings.push_back(std::move(f));
  }
}

} // namespace troupe::console
