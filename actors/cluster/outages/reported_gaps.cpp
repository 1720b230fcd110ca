#include "actors/cluster/outages/reported_gaps.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/absences.hpp"
#include "actors/cluster/outages/terms.hpp"

namespace troupe::cluster::outage_rules {

using address::gap_cause;

static outages::span bounded(outages::span age) {
  return std::clamp<outages::span>(age, {}, longest_age);
}

static bool is_first_session_of_boot(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m != nullptr && m->boot.value == m->session.value;
}

// A node can lose its voter before it learns that the log has its start, and then reports the handover too.
static bool is_logged_handover(const state& s, const address::served_address& told, const node_name& holder,
                               stamp now) {
  const auto* known = s.find(availability_key{told.resource});
  if (known == nullptr || told.gaps.size() < 2 || told.gaps.front().why != gap_cause::peer) return false;
  const auto ended = now - bounded(told.gaps.front().ended_ago);
  return std::ranges::any_of(known->value.terms, [&](const outages::term& each) {
    return each.node == holder && std::chrono::abs(each.from - ended) <= std::chrono::seconds{1};
  });
}

reported_gaps::reported_gaps(const state& s, const command::command& c, bookkeeper& keeper)
  : s_(s)
  , keeper_(keeper) {
  if (served_in(c.what) == nullptr) return;
  told_ = *served_in(c.what);
  for (auto& each : told_->addresses)
    if (is_logged_handover(s, each, told_->holder, keeper.now())) each.gaps.erase(each.gaps.begin());
}

const address::served_address* reported_gaps::find(const resource_name& resource) const {
  if (!told_) return nullptr;
  const auto found = std::ranges::lower_bound(told_->addresses, resource, {}, &address::served_address::resource);
  return found != told_->addresses.end() && found->resource == resource ? &*found : nullptr;
}

bool reported_gaps::is_within_report(const resource_name& resource, const onset& first) const {
  const auto& gaps = find(resource)->gaps;
  return !gaps.empty() && first.back_for.value_or(outages::span{}) <= gaps.front().since;
}

node_name reported_gaps::last_holder(const address::service_gap& gap) const {
  return gap.why == gap_cause::peer ? peer_in_pair(s_, told_->holder).value_or(node_name{}) : told_->holder;
}

onset reported_gaps::onset_of(const resource_name& resource, const address::service_gap& gap) const {
  using enum outages::cause_kind;
  const auto node = last_holder(gap);
  const auto age = bounded(gap.since);
  onset out{
      .why = {no_quorum, node}, .age = age, .certain_for = age, .back_for = std::min(bounded(gap.ended_ago), age)};
  switch (gap.why) {
  case gap_cause::peer: out.why.kind = lease_expired; break;
  case gap_cause::no_quorum: break;
  case gap_cause::shutdown: out.why.kind = node_shutdown; break;
  case gap_cause::unfit: out.why = {address_unfit, node, resource}; break;
  case gap_cause::restart:
    out.why.kind = is_first_session_of_boot(s_, node) ? node_rebooted : daemon_lost;
    out.certain_for = std::max<outages::span>(age - address::save_gaps_every, *out.back_for);
    break;
  case gap_cause::unknown:
    out = with_absence(s_, out, resource, node, true);
    out.certain_for = age;
    break;
  }
  return out;
}

outages::periods reported_gaps::add_terms(outages::availability& a, const address::served_address& told) {
  const auto now = keeper_.now();
  const auto& first = told.gaps.front();
  // The log has only a range for the end of the service before the first gap.
  const auto began = now - bounded(first.since);
  const auto node = last_holder(first);
  const auto before = std::ranges::find_if(a.terms, [&](const outages::term& each) {
    return each.node == node && each.until < began && began <= each.latest_until;
  });
  outages::periods out;
  if (before != a.terms.end() && first.why != gap_cause::unknown)
    out = keeper_.add_service(a, node, {before->until, began});
  const auto until = told.is_served ? now : now - bounded(told.gaps.back().ended_ago);
  return united(std::move(out), keeper_.add_service(a, told_->holder, {now - bounded(first.ended_ago), until}));
}

void reported_gaps::add_service(transaction& t) {
  if (!told_) return;
  std::map<resource_name, outages::periods> taken_back;
  for (const auto& told : told_->addresses) {
    const auto* known = s_.find(availability_key{told.resource});
    if (told.gaps.empty() || known == nullptr || known->value.is == outages::service_state::unwanted) continue;
    t.update(availability_key{told.resource},
             [&](outages::availability& a) { taken_back[a.resource] = add_terms(a, told); });
  }
  for (const auto& [resource, periods] : taken_back) keeper_.uncount_shared(resource, periods);
}

// A new daemon cannot know when its peer last served. If the log has not heard from the peer either, that time is open.
void reported_gaps::cut_absent_peer(outages::availability& a, const std::set<node_name>& serving) {
  const auto peer = peer_in_pair(s_, told_->holder);
  if (!peer || serving.contains(*peer) || s_.find(absence_key{*peer}) == nullptr) return;
  keeper_.cut(a, *peer, with_absence(s_, {{outages::cause_kind::lease_expired, *peer}}, a.resource, *peer, false));
}

void reported_gaps::cut_gaps(outages::availability& a, const std::set<node_name>& serving) {
  const auto* told = find(a.resource);
  if (told == nullptr) return;
  for (const auto& gap : told->gaps) {
    auto first = onset_of(a.resource, gap);
    const auto& node = first.why.node;
    if (gap.why == gap_cause::unknown) cut_absent_peer(a, serving);
    // The gate of a daemon that restarts quickly stays open.
    if (gap.why == gap_cause::unknown && first.age - *first.back_for < tolerate_of(s_)) continue;
    // The reporter may not know that the log has started the address since.
    const auto began = keeper_.now() - bounded(gap.since);
    for (const auto& each : a.terms)
      if (each.node == node && node != told_->holder && each.from > began)
        first.back_for = std::max(*first.back_for, keeper_.now() - each.from);
    if (gap.why == gap_cause::peer && !serving.contains(node) && first.back_for == bounded(gap.ended_ago))
      first.back_for.reset();
    // A voter that has kept the address may have been unreachable only for its peer.
    if (gap.why == gap_cause::peer && serving.contains(node) && s_.find(absence_key{node}) == nullptr)
      first.certain_for = first.back_for;
    keeper_.cut(a, node, first);
    if (node != told_->holder && told->is_served) {
      first.back_for = std::min(bounded(gap.ended_ago), first.age);
      keeper_.cut(a, told_->holder, first); // the log may not have noticed that the peer took over
    }
    keeper_.cut(a, {}, first); // see follow_quorum_gap()
  }
}

} // namespace troupe::cluster::outage_rules
