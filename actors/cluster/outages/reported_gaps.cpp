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
  // The reporter may not know that the other node has served the address since.
  const auto margin = std::chrono::ceil<outages::span>(s_.config().value.tolerate);
  const auto earliest = a.node != told_->holder && s_.find(outage_key{o.id}) != nullptr ? a.since - margin : stamp{};
  auto began = std::max(book.now(o) - gaps_detail::bounded(gap->since), earliest);
  auto since = std::max(book.now(o) - gaps_detail::age_of(*gap), earliest);
  if (gap->is_estimated && a.since < began) { // it was down before the reporter's daemon began
    since -= began - a.since;
    began = a.since;
  }
  // The loss or the reboot of a node says only that the address may have been down from then on.
  const bool replaces = outages::is_of_node(o.why.kind);
  a.since = replaces ? since : std::min(a.since, since);
  if (o.downtime != outages::span{}) return;
  const auto is_reported = [this](const outages::affected_resource& each) { return has(each.resource); };
  if (replaces && std::ranges::all_of(o.resources, is_reported) && corrected_.insert(o.id).second) {
    o.began = o.changed = since;
    if (o.doubt == outages::uncertainty::estimated_begin && !gap->is_estimated) o.doubt = {};
  }
  o.changed = std::min(o.changed, since);
  o.began = std::min({o.began, since, began});
}

outages::span reported_gaps::served_for(const resource_name& resource) const {
  const auto* gap = find(resource);
  return gap != nullptr ? gaps_detail::bounded(gap->ended_ago) : outages::span{};
}

} // namespace troupe::cluster::outage_rules
