#include "actors/console/inquiry/addresses/pair_status.hpp"

#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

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

void correct_pair_status(cluster_status& out, const diagnosis::cluster_diagnosis& d) {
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

} // namespace troupe::console
