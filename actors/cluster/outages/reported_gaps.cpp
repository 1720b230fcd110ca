#include "actors/cluster/outages/reported_gaps.hpp"

#include "actors/cluster/address_tracking.hpp"
#include "actors/cluster/outages/quorum_gap.hpp"
#include "actors/cluster/plain_pair.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

namespace gaps_detail {

outages::span bounded(outages::span age) {
  return std::clamp<outages::span>(age, {}, longest_age);
}

// Several interruptions count as one, which ends with the last.
outages::span age_of(const address::interruption& gap) {
  return bounded(gap.ended_ago) + bounded(gap.downtime);
}

} // namespace gaps_detail

reported_gaps::reported_gaps(const state& s, const command::command& c)
  : s_(s)
  , told_(served_in(c.what)) {}

const address::interruption* reported_gaps::find(const resource_name& resource) const {
  if (told_ == nullptr) return nullptr;
  const auto found = std::ranges::lower_bound(told_->addresses, resource, {}, &address::served_address::resource);
  return found != told_->addresses.end() && found->resource == resource ? &found->gap : nullptr;
}

std::optional<onset> reported_gaps::missed_onset(const outages::availability& before) const {
  using outages::cause_kind;
  const auto* gap = find(before.resource);
  if (gap == nullptr || gap->downtime <= outages::span{}) return std::nullopt;
  outages::cause why{before.node == told_->holder ? cause_kind::no_quorum : cause_kind::lease_expired, before.node};
  for (const auto& each : told_->addresses)
    if (is_unfit(s_, each.resource, before.node)) why = {cause_kind::address_unfit, before.node, each.resource};
  return onset{why, gaps_detail::age_of(*gap),
               gap->is_estimated ? outages::uncertainty::estimated_begin : outages::uncertainty::none};
}

void reported_gaps::correct_begin(outages::availability& a, outage_book& book) {
  const auto* gap = find(a.resource);
  if (gap == nullptr) return;
  auto& o = book.edit(a.outage);
  const auto since = book.now(o) - gaps_detail::age_of(*gap);
  // The loss or the reboot of a node says only that the address may have been down from then on.
  const bool replaces = outages::is_of_node(o.why.kind) && !gap->is_estimated;
  a.since = replaces ? since : std::min(a.since, since);
  if (o.downtime != outages::span{}) return;
  const auto is_reported = [this](const outages::affected_resource& each) { return find(each.resource) != nullptr; };
  if (replaces && std::ranges::all_of(o.resources, is_reported) && corrected_.insert(o.id).second) {
    o.began = o.changed = since;
    if (o.doubt == outages::uncertainty::estimated_begin) o.doubt = {};
  }
  o.changed = std::min(o.changed, since);
  o.began = std::min({o.began, since, book.now(o) - gaps_detail::bounded(gap->since)});
}

outages::span reported_gaps::served_for(const resource_name& resource) const {
  const auto* gap = find(resource);
  return gap != nullptr ? gaps_detail::bounded(gap->ended_ago) : outages::span{};
}

} // namespace troupe::cluster::outage_rules
