// What a node of a pair tells the log: the addresses that it serves outside the log, their downtime, and the addresses
// that it sees its peer serving.
#include "actors/address/stand_in.hpp"
#include "actors/address/timing.hpp"

#include <utility>

namespace troupe::address {

// Level 12 knows only the sum of the gaps, which would include a time in which the peer may have served.
bool stand_in::keeps_gaps(const entry& e) const {
  return view_.takes_gaps && e.gap.tells_of_service();
}

// `e.has` is still that of the last step.
void stand_in::measure(entry& e, const service& has, instant now) {
  // After a pause, the gate has closed one length after the last step at the latest.
  if (e.has.is_active) e.served_at = std::min(now, e.served_at + view_.length);
  if (has.is_active) {
    const bool is_started_by_log = e.is.here == logged::starting && has_log(now) && !e.missed_log;
    const bool is_known = is_started_by_log || !has.is_gated || e.gap.as_of(now).since == stamp::duration{};
    if (e.gap.lasts() && is_known && !keeps_gaps(e)) e.gap.clear();
    e.gap.end(now);
    e.served_at = now;
    e.served_last = true;
    e.missed_log = e.was_absent = false;
    return;
  }
  const bool is_claimed = peer_.claims(id_of(e.is.ip), now);
  if (is_claimed || arp_of(e).peer_serves()) {
    // What arrives at the end of a pause may have been sent at its begin.
    const auto seen_at = is_claimed ? peer_.heard_at() : arp_of(e).peer_answered_at();
    if (seen_at > backlog_ends_) e.served_at = std::max(e.served_at, seen_at);
    e.served_last = false;
    // Unless this daemon has seen the peer begin, that may have been long ago.
    if (e.gap.lasts() && (e.was_absent || now > e.unclaimed_at + round_limit(view_.length))) e.missed_log = false;
    e.missed_log = e.missed_log || keeps_gaps(e);
    return e.missed_log ? e.gap.end(now) : e.gap.clear();
  }
  if (peer_.is_in_contact(now)) e.unclaimed_at = now;
  // Maintenance ends no gap that this daemon has seen begin.
  const bool is_left_alone = e.is.here == logged::pinned && (!e.gap.lasts() || e.gap.is_estimated());
  if (e.is.forbidden == obstacle::stopped || is_left_alone || view_.peer.empty()) {
    e.served_at = now;
    e.missed_log = false;
    return e.gap.clear();
  }
  const bool counts_as_served = e.is.here == logged::running || (e.is.here == logged::no && !has_log(now));
  if (e.has.is_active) e.missed_log = !e.gap.is_empty() || (counts_as_served && !has.is_stopped);
  const bool was_removed = has_log(now) && e.ordered == order_kind::serve && !e.was_absent && !has.is_stopped;
  const auto own_cause = is_shutting_down_ || is_leaving_              ? gap_cause::shutdown
                         : e.is.unfit != obstacle::none || was_removed ? gap_cause::unfit
                                                                       : gap_cause::no_quorum;
  e.gap.begin(e.served_at, e.served_last ? own_cause : gap_cause::peer);
}

void stand_in::restore_gaps(const gap_meters& saved) {
  for (auto& [name, e] : entries_) {
    if (!saved.contains(name) || !e.gap.lasts() || !e.gap.is_estimated()) continue;
    e.gap = saved.at(name);
    e.served_last = e.missed_log = e.was_absent = true;
  }
}

gap_meters stand_in::unreported_gaps(instant now) const {
  gap_meters out;
  const bool lacks_log = is_apart(now) && !has_log(now);
  for (const auto& [name, e] : entries_)
    if (e.served_last && (lacks_log || e.missed_log)) out.emplace(name, e.gap);
  return out;
}

std::optional<addresses_served> stand_in::own_report(instant now) {
  // The log would restart the members of a group that it adopts before an earlier one.
  const auto is_beginning = [now, this](const auto& each) {
    const entry& e = each.second;
    if (e.has.is_active) return e.is.here == logged::starting;
    return e.ordered == order_kind::serve && e.is.here == logged::no && now < e.ordered_at + round_limit(view_.length);
  };
  if (std::ranges::any_of(entries_, is_beginning)) return std::nullopt;
  addresses_served out{self_};
  for (auto& [name, e] : entries_) {
    const bool serves = e.has.is_active && e.ordered == order_kind::serve && !e.conflict_since;
    const bool is_news = e.is.here == logged::no || e.is.peer_holds || !e.gap.is_empty();
    const bool reports_service =
        serves && is_news && e.is.may_adopt && (e.is.here == logged::no || e.is.here == logged::running);
    // While the log has it running, the gap can still end here.
    const bool is_logged = e.is.here == logged::running || e.is.here == logged::pinned;
    const bool reports_gap = e.missed_log && !is_logged && e.ordered != order_kind::serve;
    if (!reports_service && !reports_gap) continue;
    out.addresses.push_back({name, e.gap.as_of(now), reports_service, e.gap.gaps_as_of(now)});
    reported_gaps_[name] = std::exchange(e.gap, {});
    e.served_at = now;
    e.missed_log = false;
  }
  return out.addresses.empty() ? std::nullopt : std::optional(std::move(out));
}

// It takes fresh evidence to begin, and the end of all evidence to stop. A node that is about to stand in reports that
// instead, with the time of the last evidence.
bool stand_in::sees_peer_serving(const entry& e, instant now) const {
  if (e.has.is_active || !e.is.peer_may_adopt || is_together(now)) return false;
  if (e.is.is_observed)
    return e.why_not == obstacle::peer_serves || e.why_not == obstacle::waiting || e.ordered == order_kind::serve;
  // A peer that is in contact is about to join, and then reports its downtime too.
  if (peer_.is_in_contact(now) && !is_apart(now) && !e.is.peer_holds) return false;
  const bool was_just_claimed = peer_.claims(id_of(e.is.ip), now) && now < peer_.heard_at() + view_.length / 4;
  return (was_just_claimed && (is_late(now) || !view_.peer_is_online)) || arp_of(e).peer_answers() > 0;
}

std::optional<addresses_served> stand_in::peer_report(instant now) const {
  if (view_.peer.empty() || !view_.is_voter) return std::nullopt;
  addresses_served out{view_.peer};
  bool is_news = false;
  for (const auto& [name, e] : entries_) {
    const bool serves = sees_peer_serving(e, now);
    if (serves) out.addresses.push_back({name});
    is_news = is_news || serves != e.is.is_observed;
  }
  return is_news ? std::optional(std::move(out)) : std::nullopt;
}

std::optional<addresses_served> stand_in::next_report(instant now) {
  if (is_reporting_ || now < report_at_ || !has_log(now)) return std::nullopt;
  auto report = own_report(now);
  if (!report) report = peer_report(now);
  is_reporting_ = report.has_value();
  return report;
}

void stand_in::report_ended(bool accepted, instant now) {
  is_reporting_ = false;
  report_at_ = now + (accepted ? resend_interval(view_.length) : round_limit(view_.length));
  for (const auto& [name, gap] : std::exchange(reported_gaps_, {}))
    if (const auto found = entries_.find(name); !accepted && found != entries_.end() && found->second.gap.is_empty())
      found->second.gap = gap;
}

} // namespace troupe::address
