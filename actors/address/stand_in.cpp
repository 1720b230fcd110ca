#include "actors/address/stand_in.hpp"

#include "actors/address/timing.hpp"
#include "messages/types/assert.hpp"

#include <utility>

namespace troupe::address {

stand_in::stand_in(node_name self, std::uint64_t daemon, instant now, planted_bugs bugs)
  : self_(std::move(self))
  , bugs_(bugs)
  , peer_(daemon)
  , together_at_(now) {}

void stand_in::follow(pair_view view, instant now) {
  notice_pause(now);
  if (view.peer != view_.peer) together_at_ = now;
  // The voter of a pair exits before the log can start its addresses here.
  if (view.peer_has_left && !view_.peer_has_left && peer_.is_in_contact(now)) {
    together_at_ = now - grant_time(view.length);
    peer_left_at_ = now;
  }
  view_ = std::move(view);
  peer_.set_length(view_.length);
  auto before = std::exchange(entries_, {});
  for (const auto& a : view_.addresses) {
    const auto known = before.find(a.resource);
    const bool continues = known != before.end() && known->second.is.ip == a.ip;
    auto& e = entries_[a.resource] = continues ? known->second : entry{.is = a, .served_at = now};
    if (!continues) e.gap.begin(now, gap_cause::unknown);
    const auto known_mac = e.is.peer_mac; // the peer's report ends when it is lost
    e.is = a;
    if (a.peer_mac.empty()) e.is.peer_mac = known_mac;
  }
}

// --- contact ---

// After a long pause nothing is known about the peer, as after a start.
void stand_in::notice_pause(instant now) {
  if (!deadline_ || now <= *deadline_) return;
  const auto pause = now - *std::exchange(deadline_, now);
  if (pause < renewal_interval(view_.length) / 2) return;
  peer_.paused_for(pause);
  backlog_ends_ = now + renewal_interval(view_.length) / 2;
  together_at_ = std::min(together_at_ + pause, now);
  if (pause < round_limit(view_.length)) return;
  together_at_ = now;
  asked_.clear();
  for (auto& [name, e] : entries_) e.conflict_since.reset(), e.was_absent = true;
}

// Claims can pass while the log does not, as when a firewall blocks only TCP. The peer then never learns of its start.
bool stand_in::shares_log(instant now) const {
  const bool is_stalled = peer_starts_since_ && now >= *peer_starts_since_ + round_limit(view_.length);
  return view_.has_log && view_.peer_is_online && !is_stalled;
}

bool stand_in::is_together(instant now) const {
  return shares_log(now) && peer_.has_log() && peer_.is_in_contact(now);
}

void stand_in::notice_contact(instant now) {
  const bool awaits_peer = view_.is_voter && std::ranges::any_of(view_.addresses, [&](const pair_address& a) {
                             return a.peer_is_starting && !peer_.claims(id_of(a.ip), now);
                           });
  peer_starts_since_ = awaits_peer ? std::optional(peer_starts_since_.value_or(now)) : std::nullopt;
  if (!view_.peer.empty()) adoption_due_ = now + 2 * grant_time(view_.length);
  if (is_together(now)) together_at_ = std::max(together_at_, peer_.heard_at());
  const auto is_contested = [&](const auto& each) { return each.second.has.is_active && is_claimed(each.second, now); };
  if (stood_in_at_ && is_together(now) && std::ranges::none_of(entries_, is_contested)) stood_in_at_.reset();
  if (is_late(now)) return;
  for (auto& [name, e] : entries_) e.arp = {};
  asked_.clear();
}

bool stand_in::is_late(instant now) const {
  return !view_.peer.empty() && now >= together_at_ + round_limit(view_.length);
}

bool stand_in::is_apart(instant now) const {
  return !view_.peer.empty() && now >= together_at_ + grant_time(view_.length);
}

bool stand_in::has_log(instant now) const {
  return view_.has_log && (view_.is_voter || view_.peer.empty() || is_together(now));
}

// Nodes that hear each other only by ARP must not begin together. A survivor goes first, then a new daemon on the first
// node by name, and then one on the second.
instant stand_in::begins_from() const {
  const auto apart_from = together_at_ + grant_time(view_.length);
  if (peer_.was_in_contact()) return apart_from;
  return apart_from + (view_.is_first ? 2 * fast_ask_interval(view_.length) : grant_time(view_.length));
}

void stand_in::receive(const pair_claims& told, instant now) {
  notice_pause(now);
  const bool follows_silence = now > peer_.heard_at() + round_limit(view_.length);
  const auto is_released = [&](const auto& each) {
    const auto id = id_of(each.second.is.ip);
    return each.second.has.is_active && peer_.claims(id, now) && std::ranges::count(told.served, id) == 0;
  };
  announces_ = announces_ || follows_silence;
  for (const auto& each : entries_) {
    if (!is_released(each)) continue;
    announces_ = true;
    entries_.at(each.second.is.first).arp = {}; // the peer's answers are out of date
  }
  peer_stood_in_ = peer_.receive(told, now) || peer_stood_in_;
}

// An error counts as no answer, so that a node which cannot ask still takes over.
void stand_in::arp_answered(const result<agents::address::neighbour_answers>& answers, instant now) {
  notice_pause(now);
  TROUPE_ASSERT(is_asking_, "a round was begun");
  is_asking_ = false;
  const auto asked = std::exchange(asked_, {});
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const auto found = entries_.find(asked[i]);
    if (found == entries_.end()) continue;
    auto& e = found->second;
    const bool had_answered = e.arp.peer_answers() > 0;
    e.arp.note(answers ? answers->at(i) : std::string{}, e.is.peer_mac, asked_at_);
    announces_ = announces_ || (e.has.is_active && had_answered != (e.arp.peer_answers() > 0));
  }
}

// --- the rules ---

// While the pair is together, a set can be on both nodes during a move.
bool stand_in::is_claimed(const entry& e, instant now) const {
  return peer_.claims(id_of(e.is.ip), now) || (is_apart(now) && claimed_sets_.contains(e.is.first));
}

// Allowed and fit.
obstacle stand_in::rule_against(const entry& e, instant now) const {
  const auto chosen = overrides_.serves.find(e.is.resource);
  if (chosen == overrides_.serves.end() || has_log(now))
    return e.is.forbidden != obstacle::none ? e.is.forbidden : e.is.unfit;
  return chosen->second ? e.is.unfit : obstacle::overridden;
}

// By more than the time in which two nodes may begin together. One address decides for its set.
bool stand_in::has_served_longer(const entry& e) const {
  const auto& first = entries_.at(e.is.first);
  return first.has.is_active && peer_.stood_in_at() > first.active_since + round_limit(view_.length);
}

// Only the second node compares, so the two never disagree.
bool stand_in::must_yield(entry& e, instant now) {
  if (!is_claimed(e, now)) {
    e.conflict_since.reset();
  } else if (!e.conflict_since) {
    e.conflict_since = now;
    e.is_senior = !view_.is_first && has_served_longer(e);
  }
  if (bugs_.never_yields || view_.peer.empty()) return false;
  // Without a log, this node may have missed that the cluster has grown, or has removed the key or this node. The
  // holder that the log has chosen then never yields.
  const bool may_be_outdated = e.is.here == logged::no && !has_log(now);
  if (may_be_outdated && arp_of(e).answered_for(now) >= 2 * longest_conflict) return true;
  if (e.conflict_since) {
    const bool loses = view_.is_first ? peer_.keeps_contested() : !e.is_senior;
    return loses || now >= *e.conflict_since + longest_conflict;
  }
  if (view_.is_first || arp_of(e).peer_answers() < answers_until_conflict) return false;
  // Nodes that have begun together need not wait for the claims.
  const bool may_be_senior = view_.knows_seniority && arp_of(e).answered_since() > e.active_since + view_.length;
  return !may_be_senior || arp_of(e).answered_for(now) >= claims_follow_within;
}

obstacle stand_in::against_keeping(entry& e, instant now) {
  if (must_yield(e, now)) return obstacle::peer_serves;
  const bool is_logged = e.is.here != logged::no;
  // The log of a cluster that has grown adopts the address at once, or never.
  const bool is_overdue = view_.peer.empty() && now >= adoption_due_;
  if (!is_logged && (is_overdue || (has_log(now) && !e.is.may_adopt)))
    return e.is.forbidden != obstacle::none ? e.is.forbidden : obstacle::peer_serves;
  if (is_logged && (!is_apart(now) || (e.is.here == logged::starting && has_log(now)))) return obstacle::none;
  const auto rule = rule_against(e, now);
  const bool is_about_to_be_pinned = rule == obstacle::maintenance && has_log(now);
  return rule == obstacle::not_tested || is_about_to_be_pinned ? obstacle::none : rule;
}

// A voter leaves the decision to the log, unless that waits for the peer. Otherwise it would begin an address again
// that the log has stopped for a reason that is none of the rules here, such as its fail count.
bool stand_in::may_begin_alone(const entry& e, instant now) const {
  if (bugs_.never_stands_in || is_leaving_ || !is_apart(now)) return false;
  if (!has_log(now)) return true;
  const bool waits_for_peer =
      e.is.peer_holds || e.is.peer_owes_probe || (view_.peer_is_online && !peer_.is_in_contact(now));
  return e.is.here == logged::no && waits_for_peer;
}

// Unset: nothing asks this node to begin.
std::optional<obstacle> stand_in::against_beginning(const entry& e, instant now) const {
  if (view_.peer.empty()) return std::nullopt;
  if (is_claimed(e, now) || (arp_of(e).peer_serves() && !bugs_.stands_in_unasked)) return obstacle::peer_serves;
  const bool is_wanted = (e.is.here == logged::starting || e.is.here == logged::running) && !e.has.is_stopped;
  const bool follows_log = is_wanted && has_log(now);
  const auto rule = rule_against(e, now);
  // The log has chosen this node. A start must end, and only a required track makes the log stop a holder.
  const bool is_excused =
      follows_log && (e.is.here == logged::starting || (!is_apart(now) && rule != obstacle::track_failed));
  if (rule != obstacle::none && !is_excused) return rule;
  if (follows_log && peer_.is_in_contact(now)) return obstacle::none;
  if (!is_apart(now)) return is_wanted || !has_log(now) ? std::optional(obstacle::waiting) : std::nullopt;
  if (!follows_log && !may_begin_alone(e, now)) return std::nullopt;
  if (bugs_.stands_in_unasked) return obstacle::none;
  if (arp_of(e).stranger_serves()) return obstacle::answered;
  const bool was_handed_over = view_.peer_has_left && now < peer_left_at_ + round_limit(view_.length);
  const bool is_alone = was_handed_over || !asks_for(entries_.at(e.is.first)) || arp_of(e).is_alone();
  return is_alone && now >= begins_from() ? obstacle::none : obstacle::waiting;
}

void stand_in::decide(entry& e, instant now) {
  const auto set = [&](order_kind what, obstacle why) {
    if (std::exchange(e.ordered, what) != what) e.ordered_at = now;
    e.why_not = why;
  };
  // One without a gate is in maintenance, or has just been found by a probe.
  const bool is_ungated = e.has.is_active && !e.has.is_gated;
  const bool is_ordinary = view_.peer.empty() && (e.is.here != logged::no || e.ordered == order_kind::leave);
  if (e.is.here == logged::pinned || is_ungated || is_ordinary) return set(order_kind::leave, obstacle::none);
  if (is_shutting_down_) return set(order_kind::withdraw, obstacle::shutting_down);
  if (view_.is_fenced) return set(order_kind::withdraw, obstacle::fenced);
  if (e.has.is_active) {
    const auto why = against_keeping(e, now);
    return set(why == obstacle::none ? order_kind::serve : order_kind::withdraw, why);
  }
  e.conflict_since.reset();
  const auto why = against_beginning(e, now);
  if (!why)
    return set(view_.peer.empty() && !e.has.is_gated ? order_kind::leave : order_kind::withdraw, obstacle::none);
  if (*why == obstacle::none) return set(order_kind::serve, obstacle::none);
  const bool may_pass = *why == obstacle::waiting || *why == obstacle::not_tested;
  set(may_pass ? order_kind::hold_back : order_kind::withdraw, *why);
}

// Not before this node has removed the addresses that it yields, because its claims still name them.
bool stand_in::keeps_contested() const {
  bool keeps = false;
  for (const auto& [name, e] : entries_) {
    if (!e.has.is_active || !e.conflict_since) continue;
    if (!e.is_senior || e.ordered != order_kind::serve) return false;
    keeps = true;
  }
  return keeps;
}

// --- asking ---

// A frozen holder answers until its gate closes, which is about when the pair is apart.
duration stand_in::ask_interval(instant now) const {
  const bool is_early = now < begins_from() + view_.length;
  const bool is_urgent = std::ranges::any_of(entries_, [&](const auto& each) {
    const entry& e = each.second;
    const bool is_open = e.why_not == obstacle::waiting || arp_of(e).is_in_doubt();
    const bool may_have_tied = now < e.began_at + round_limit(view_.length);
    return asks_for(e) && (e.has.is_active ? may_have_tied : is_early || is_open);
  });
  return is_urgent ? fast_ask_interval(view_.length) : slow_ask_interval;
}

std::optional<arp_round> stand_in::next_round(instant now) {
  if (is_asking_ || !is_late(now) || now < asked_at_ + ask_interval(now)) return std::nullopt;
  arp_round round{{}, fast_ask_interval(view_.length)};
  for (const auto& [name, e] : entries_) {
    if (name != e.is.first || !asks_for(e)) continue;
    asked_.push_back(name);
    round.questions.push_back({e.is.interface, e.is.ip.ip});
  }
  asked_at_ = now;
  is_asking_ = !asked_.empty();
  return is_asking_ ? std::optional(std::move(round)) : std::nullopt;
}

// --- one step ---

void stand_in::set_deadline(instant now) {
  deadline_.reset();
  const auto consider = [&](instant at) {
    if (at > now) keep_earlier(deadline_, at);
  };
  if (entries_.empty()) return;
  consider(report_at_);
  if (view_.peer.empty()) return consider(adoption_due_);
  consider(peer_.next_deadline(now));
  consider(together_at_ + round_limit(view_.length));
  consider(together_at_ + grant_time(view_.length));
  consider(begins_from());
  for (const auto& [name, e] : entries_)
    if (e.arp.peer_answers() > 0) consider(e.arp.answered_since() + claims_follow_within);
  if (is_late(now) && !is_asking_) consider(asked_at_ + ask_interval(now));
}

pair_step stand_in::next(const service_of& services, instant now) {
  notice_pause(now);
  notice_contact(now);
  pair_step step{.to_holder = {.length = view_.length}};
  claimed_sets_.clear();
  for (auto& [name, e] : entries_) {
    if (peer_.claims(id_of(e.is.ip), now)) claimed_sets_.insert(e.is.first);
    const auto has = services(e.is);
    if (has.is_active && !e.has.is_active) e.active_since = now;
    if (has.is_active && !e.has.is_active && has.is_gated && is_apart(now)) {
      ++stand_ins_;
      e.began_at = now;
      stood_in_at_ = stood_in_at_.value_or(now);
    }
    measure(e, has, now);
    e.has = has;
    if (name == e.is.first && !has.is_active && e.is.here != logged::starting && rule_against(e, now) != obstacle::none)
      e.arp.ask_again();
  }
  pair_claims own{.has_log = shares_log(now), .stand_ins = stand_ins_};
  for (auto& [name, e] : entries_) {
    decide(e, now);
    step.to_holder.by_ip[e.is.ip.ip] = {name, e.is.ip, e.ordered};
    if (e.has.is_active) own.served.push_back(id_of(e.is.ip));
  }
  std::ranges::sort(own.served);
  if (view_.knows_seniority && stood_in_at_) own.stood_in_at = stood_in_at_->time_since_epoch();
  own.keeps_contested = keeps_contested();
  if (!view_.peer.empty() && !entries_.empty()) step.to_peer = peer_.to_send(std::move(own), now);
  step.to_ask = next_round(now);
  step.to_report = next_report(now);
  // The node that is about to yield must not attract the clients.
  step.announces = std::exchange(announces_, false) && std::ranges::none_of(entries_, [&](const auto& each) {
                     return !view_.is_first && each.second.has.is_active &&
                            (is_claimed(each.second, now) || arp_of(each.second).peer_answers() > 0);
                   });
  step.peer_stood_in = std::exchange(peer_stood_in_, false);
  set_deadline(now);
  return step;
}

void stand_in::describe(local_status& out, instant now) const {
  out.peer = entries_.empty() ? node_name{} : view_.peer;
  out.is_apart = !entries_.empty() && is_apart(now);
  out.has_log = has_log(now);
  for (auto& [name, a] : out.addresses) {
    const auto found = entries_.find(name);
    if (found == entries_.end()) continue;
    const auto& e = found->second;
    a.stands_in = a.is_active && e.has.is_gated && e.is.here == logged::no;
    a.why_not = a.is_active ? obstacle::none : e.why_not;
  }
}

} // namespace troupe::address
