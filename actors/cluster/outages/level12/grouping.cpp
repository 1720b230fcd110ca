#include "actors/cluster/outages/level12/grouping.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules::level12 {

using outages::cause_kind;

namespace grouping_detail {

// An outage without a step for so long explains only the outages of its dependents.
constexpr std::chrono::seconds recently{60};
// Nodes that lose power together report last contacts that differ by the pause between idle writes.
constexpr std::chrono::seconds contact_spread{15};

bool is_same_request(const outages::cause& a, const outages::cause& b) {
  return a.kind == b.kind && a.request == b.request && a.request != log_index{};
}

} // namespace grouping_detail

outages::record* outage_grouping::claim_expiry(const node_name& lost) {
  for (const auto& [key, stored] : s_.all<outage_key>()) {
    const auto& before = stored.value;
    // A reboot shows only in a new session.
    const auto& m = *member_of(s_, lost);
    const bool is_of_session = m.boot == s_.index() ? !before.is_over() : before.entry.value >= m.session.value;
    if (before.why.kind == cause_kind::lease_expired && before.why.node == lost && is_recent(before) && is_of_session)
      expired_ = key.id;
  }
  return expired_ != 0 ? &book_.edit(expired_) : nullptr;
}

bool outage_grouping::is_recent(const outages::record& o) const {
  return s_.now() <= o.active_at + grouping_detail::recently;
}

const outages::record* outage_grouping::outage_of(const resource_name& resource) const {
  const auto* known = s_.find(availability_key{resource});
  return known != nullptr && known->value.is == outages::service_state::down ? book_.find(known->value.outage)
                                                                             : nullptr;
}

const outages::record* outage_grouping::with_same_node(const onset& first) const {
  if (expired_ != 0) return book_.find(expired_);
  const auto* configured = config::find_node(s_.config().value, first.why.node);
  if (const auto* of_host = configured != nullptr ? outage_of(configured->runs_in) : nullptr) return of_host;
  const auto tolerate = std::chrono::ceil<outages::span>(s_.config().value.tolerate);
  for (const auto* o : book_.ongoing()) {
    if (o->is_planned()) continue;
    const auto is_silence = [](cause_kind kind, outages::uncertainty doubt) {
      return kind == cause_kind::node_lost && doubt != outages::uncertainty::estimated_begin;
    };
    const bool is_exact = is_silence(o->why.kind, o->doubt) && is_silence(first.why.kind, first.doubt);
    const auto spread = is_exact ? tolerate : 3 * tolerate + grouping_detail::contact_spread;
    const bool together =
        outages::is_of_node(o->why.kind) && std::chrono::abs(span(o->began, book_.now(*o) - first.age)) <= spread;
    // The failure of a resource explains the fencing of its node, but not a power loss.
    const bool follows = outages::is_of_node(o->why.kind) || first.why.kind == cause_kind::node_fenced;
    if (together || (follows && names_node(*o, first.why.node) && is_recent(*o))) return o;
  }
  return nullptr;
}

const outages::record* outage_grouping::with_same_request(const outages::cause& why) const {
  const auto& all = s_.all<outage_key>();
  for (auto at = all.rbegin(); at != all.rend() && at->second.value.entry > why.request; ++at)
    if (const auto* o = book_.find(at->first.id);
        grouping_detail::is_same_request(o->why, why) && (!o->is_over() || is_recent(*o)))
      return o;
  return nullptr;
}

const outages::record* outage_grouping::of_relative(const resource_name& resource, const onset& first) {
  const auto& related = onsets_.relatives_of(resource);
  for (const auto& each : related.all) {
    const auto* o = outage_of(each);
    if (o == nullptr || (o->is_planned() && !outages::is_planned(first.why.kind))) continue;
    if (is_recent(*o) || related.dependencies.contains(each)) return o;
  }
  return nullptr;
}

const outages::record* outage_grouping::relapse_of(const outages::availability& a, const outages::cause& why) const {
  const auto* failed = s_.find(availability_key{why.resource});
  const auto* o = book_.find(failed != nullptr && why.resource != a.resource ? failed->value.outage : a.outage);
  if (o == nullptr || o->is_planned() || outages::is_of_node(o->why.kind)) o = book_.find(a.outage);
  if (o == nullptr || o->is_planned() || outages::is_of_node(o->why.kind)) return nullptr;
  return s_.now() <= o->active_at + relapse_within ? o : nullptr;
}

const outages::record* outage_grouping::outage_to_join(const outages::availability& a, const onset& first) {
  const auto kind = first.why.kind;
  if (outages::is_of_node(kind) && first.is_own_fault) return with_same_node(first);
  if (outages::is_planned(kind) && first.why.request != log_index{})
    if (const auto* same = with_same_request(first.why)) return same;
  // A request explains a stop better than the outage of a neighbour.
  if (!outages::is_planned(kind) || kind == cause_kind::placement || first.is_own_fault)
    if (const auto* related = of_relative(a.resource, first)) return related;
  if (outages::is_planned(kind)) return nullptr;
  for (const auto* o : book_.ongoing())
    if (o->why.kind == kind && o->why.node == first.why.node && o->why.resource == first.why.resource && is_recent(*o))
      return o;
  return outages::is_of_node(kind) ? nullptr : relapse_of(a, first.why);
}

outages::record& outage_grouping::outage_for(const outages::availability& a, const onset& first) {
  if (const auto* same = outage_to_join(a, first)) return book_.edit(same->id);
  auto alike = book_.ongoing();
  std::erase_if(alike,
                [&](const outages::record* o) { return o->is_planned() != outages::is_planned(first.why.kind); });
  if (alike.size() < outages::max_ongoing) return book_.add(first.why);
  auto& newest = book_.edit(alike.front()->id);
  newest.has_other_causes = true;
  return newest;
}

} // namespace troupe::cluster::outage_rules::level12
