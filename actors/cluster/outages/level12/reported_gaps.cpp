#include "actors/cluster/outages/level12/reported_gaps.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/outages/level12/quorum_gap.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules::level12 {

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
  , told_(served_in(c.what))
  , is_observation_(told_ != nullptr && told_->holder != std::get<command::address_report>(c.what).node) {}

outages::span reported_gaps::margin() const {
  return std::chrono::ceil<outages::span>(s_.config().value.tolerate);
}

bool reported_gaps::has_all_of(const outages::record& o) const {
  return std::ranges::all_of(o.resources, [this](const auto& each) { return has(each.resource); });
}

bool reported_gaps::reopen_guessed(outages::availability& a, outage_book& book) {
  const auto* gap = find(a.resource);
  const auto* stored = s_.find(outage_key{a.outage});
  if (gap == nullptr || gap->downtime <= outages::span{} || stored == nullptr) return false;
  const auto& before = stored->value;
  const auto ended = book.now(before) - gaps_detail::bounded(gap->ended_ago);
  if (ended < before.began || ended > a.since + margin() / 2) return false;
  // A node that was cut off reports the end of its start only when it returns.
  const bool is_guess = (outages::is_of_node(before.why.kind) && before.doubt != outages::uncertainty::none) ||
                        ended + margin() / 4 < a.since;
  if (!is_guess || before.relapses > 0 || !has_all_of(before)) return true;
  auto& o = book.edit(a.outage);
  auto& total = (o.is_planned() ? a.planned : a.unplanned).downtime;
  total -= std::clamp(before.is_over() ? before.downtime : a.since - before.began, outages::span{}, total);
  ++o.down;
  o.downtime = {};
  o.changed = a.since = o.began;
  a.is = outages::service_state::down;
  return true;
}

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
  if (!gap->is_estimated) return onset{why, gaps_detail::age_of(*gap)};
  // The gate of a daemon that restarts quickly stays open.
  const auto known = gaps_detail::bounded(gap->since);
  const auto unseen = begin_of_gap(s_, known).value_or(past_moment{known}).age - known;
  if (before.node == told_->holder && unseen + gap->downtime < margin()) return std::nullopt;
  // The previous daemon may have been about to notice the loss of its peer.
  const auto unnoticed = before.node != told_->holder ? margin() : outages::span{};
  return onset{why, gaps_detail::age_of(*gap) + unseen + unnoticed, outages::uncertainty::estimated_begin};
}

void reported_gaps::correct_begin(outages::availability& a, outage_book& book) {
  const auto* gap = find(a.resource);
  if (gap == nullptr || is_observation_) return;
  auto& o = book.edit(a.outage);
  // The reporter may not know that the other node has served the address since.
  const bool overlaps = s_.find(outage_key{o.id}) != nullptr && book.now(o) - served_for(a.resource) >= a.since;
  const auto earliest = overlaps && a.node != told_->holder ? a.since - margin() : stamp{};
  auto began = std::max(book.now(o) - gaps_detail::bounded(gap->since), earliest);
  auto since = std::max(book.now(o) - gaps_detail::age_of(*gap), earliest);
  // It was down before the reporter's daemon began. The onset of a new outage has counted that.
  if (gap->is_estimated && s_.find(outage_key{o.id}) == nullptr) return;
  // The loss or the reboot of a node says only that the address may have been down from then on. Other causes are
  // exact.
  if ((gap->is_estimated || !outages::is_of_node(o.why.kind)) && a.since < began) {
    since -= began - a.since;
    began = a.since;
  }
  a.since = since;
  if (o.downtime != outages::span{}) return;
  if (has_all_of(o) && corrected_.insert(o.id).second) {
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

} // namespace troupe::cluster::outage_rules::level12
