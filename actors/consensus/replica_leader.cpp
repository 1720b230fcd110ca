// What a leader does: proposes, counts, retransmits, ticks, and steps down when no quorum answers.
#include "actors/consensus/replica.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::consensus {

// What may have been chosen before is proposed again in our ballot, holes as no-ops, before anything of our own.
void replica::begin_leading(const campaign& won, std::vector<journal_id> half, instant now, effects& out) {
  proposals open{won.base().next()};
  while (open.next() <= won.last()) {
    auto value = won.value(open.next());
    open.add(std::move(value));
  }
  if (!won.base_known_by().empty()) catch_up_.told(won.base_known_by(), won.base());
  leading_state l{won.number(), std::move(open), won.last(),    false, now - limits_.tick,
                  now,          log_.chosen(),   log_.chosen(), {},    {}};
  l.proposed_at = l.calm_since = now;
  l.half = std::move(half);
  led_ = won.number();
  for (const auto& v : voters_.voters()) l.acked[v.journal] = now;
  trace_(now, [&] { return fmt::format("elected leader, round {} of era {}", won.number().round, won.number().era); });
  wards_.clear();
  tie_.begin_anew();
  watch_.heard(self_, won.number(), self_, now);
  if (!std::exchange(learners_, {}).empty()) tell_candidates(out); // of an earlier leadership of ours
  auto& state = state_.emplace<leading_state>(std::move(l));
  advance(state, now, out);
  lead(state, now, out);
}

bool replica::may_propose() const {
  auto* l = std::get_if<leading_state>(&state_);
  return l != nullptr && l->announced && (l->half.empty() || planted_.has(plant::half_goes_on));
}

// Half of the voters may decide one thing: that it is all of them from now on.
bool replica::elects_half(const leading_state& l, const batch& value) const {
  if (!l.announced || l.half.empty() || value.elects.size() != l.half.size()) return false;
  return std::ranges::all_of(value.elects, [&](const voter& v) {
    return voters_.find(v.node, v.journal) != nullptr && std::ranges::binary_search(l.half, v.journal);
  });
}

proposal_result replica::propose(shared_batch value, instant now, effects& out) {
  auto* leads = std::get_if<leading_state>(&state_);
  if (!may_propose() && !(leads != nullptr && elects_half(*leads, *value))) return refused::not_leader;
  auto& l = *leads;
  if (l.open.waiting() >= limits_.max_pending) return refused::queue_full;
  if (l.open.ends_era()) return refused::queue_full;
  if (size_of(*value) > limits_.max_batch_bytes || value->commands.size() > max_batch_commands)
    return refused::too_large;
  if (l.open.empty()) l.progress_at = now;
  if (idle_pause(l) > limits_.idle_noop) {
    l.unproven_since = now;
    l.unproven.clear();
    for (const auto& v : voters_.voters()) l.unproven.push_back(v.node);
  }
  l.proposed_at = l.calm_since = now;
  auto commands = value->commands.size();
  auto slot = l.open.add(std::move(value));
  trace_(now, [&] { return fmt::format("proposing slot {} with {} entries", slot.value, commands); });
  finish(now, out);
  return slot;
}

instant replica::leader_heard(instant now) const {
  auto* l = std::get_if<leading_state>(&state_);
  if (l == nullptr) return std::min(watch_.heard_at(), withdrawn_at_.value_or(instant::max()));
  std::vector<std::pair<instant, journal_id>> newest_first;
  for (const auto& v : voters_.voters()) {
    auto answered_at = l->acked.find(v.journal); // a voter of the era that begins just now has none
    if (v.node == self_)
      newest_first.emplace_back(now, v.journal);
    else if (answered_at != l->acked.end())
      newest_first.emplace_back(answered_at->second, v.journal);
  }
  std::sort(newest_first.rbegin(), newest_first.rend());
  voter_set answered;
  for (auto& [at, journal] : newest_first) {
    answered.add(journal);
    if (voters_.quorum(answered, l->half)) return at;
  }
  return watch_.heard_at();
}

// Ticks follow one another sooner while one is not answered: how long a member was silent shows in steps of them.
duration replica::between_ticks() const {
  return contacts_.complete() ? limits_.tick : limits_.tick_in_doubt;
}

instant replica::lead_again(const leading_state& l) const {
  auto look = l.looked_at + between_ticks();
  return l.open.empty() ? look : std::min(look, std::max(l.resent_at, l.progress_at) + limits_.retransmit);
}

void replica::lead(leading_state& l, instant now, effects& out) {
  if (now < lead_again(l)) return;
  retransmit(l, now, out);
  if (now < l.looked_at + between_ticks()) return;
  l.looked_at = now;
  voter_set answering;
  for (const auto& v : voters_.voters())
    if (v.node == self_ || now < l.acked[v.journal] + limits_.leader_patience) answering.add(v.journal);
  // A half that does not get to elect itself is nobody's leader.
  bool idle = !l.half.empty() && !planted_.has(plant::half_goes_on) && now >= l.progress_at + limits_.leader_silence;
  if (idle || !voters_.quorum(answering, l.half)) {
    stand_down(now, limits_.suspect_silence, out);
    return;
  }
  vouch(heard_of(contacts_.ages(now, limits_.quiet)), out);
  // What told of progress meanwhile was a tick as well: the next one counts from there.
  if (l.ticked_at && now < *l.ticked_at + between_ticks()) {
    l.looked_at = *l.ticked_at;
    return;
  }
  // A leader that cannot get anything chosen must not look alive: its disk, or a quorum's, hangs.
  if (l.open.empty() || now < l.progress_at + limits_.stall) send_ticks(l, now, out);
  prove_writing(l, now);
}

// A half must not fence while one of its disks hangs. One of two voters tests its disk before each `off`. A larger half
// has to know in advance.
bool replica::may_pause_writes() const {
  return voters_.voters().size() % 2 == 1 || (voters_.voters().size() == 2 && peers_sync_before_off_);
}

// Doubles with each empty batch while the cluster is calm. Stall time is counted only while slots are chosen, so any
// sign of a stall brings back the shortest pause.
duration replica::idle_pause(const leading_state& l) const {
  if (!may_pause_writes()) return limits_.idle_noop;
  return std::max(limits_.idle_noop, std::min(l.proposed_at - l.calm_since, longest_idle_pause));
}

std::vector<node_name> replica::unproven_voters() const {
  const auto* l = std::get_if<leading_state>(&state_);
  return l != nullptr ? l->unproven : std::vector<node_name>{};
}

instant replica::unproven_since() const {
  const auto* l = std::get_if<leading_state>(&state_);
  return l != nullptr ? l->unproven_since : instant{};
}

// An idle leader shows itself that its disk and a majority still write. That goes out with the tick that is nearest to
// its time, so that nobody wakes up for it alone.
void replica::prove_writing(leading_state& l, instant now) {
  if (own_.disk_slow(now)) l.calm_since = now;
  if (!l.announced || !l.half.empty() || !l.open.empty()) return;
  if (may_pause_writes()) own_.nothing_to_commit(now);
  if (now + limits_.tick / 2 < l.proposed_at + idle_pause(l)) return;
  l.proposed_at = l.progress_at = now;
  l.open.add(std::make_shared<const batch>());
}

tick replica::make_tick(const leading_state& l, instant now) const {
  tick t{l.number, log_.chosen(), contacts_.ages(now, limits_.quiet)};
  for (const auto& v : voters_.voters())
    if (learners_.contains(v.node)) t.mute.push_back(v.node);
  t.stalled = stalled(now);
  return t;
}

void replica::send_ticks(leading_state& l, instant now, effects& out) {
  l.told_voters = log_.chosen();
  l.ticked_at = now;
  auto t = make_tick(l, now);
  for (const auto& m : contacts_.members()) {
    t.chosen = l.feed_at && learners_.contains(m) ? l.told_learners : log_.chosen(); // else each would ask for the rest
    say(m, t, out);
  }
  contacts_.asked(now, limits_.doubt_ends);
}

void replica::retransmit(leading_state& l, instant now, effects& out) {
  l.resent_at = now;
  for (auto slot : l.open.due_again(limits_, now)) {
    const auto& open = l.open.at(slot);
    for (const auto& v : voters_.voters())
      if (!open.votes.has(v.journal)) say(v.node, accept{l.number, slot, log_.chosen(), open.value}, out);
  }
}

// What the stream held goes again, at most window_bytes; the links keep it until there is a stream.
void replica::resend_lost(leading_state& l, const voter& v, effects& out) {
  for (std::size_t i = 0; i < l.open.sent(); ++i) {
    auto slot = l.open.first().plus(i);
    const auto& open = l.open.at(slot);
    if (!open.is_chosen && !open.votes.has(v.journal))
      say(v.node, accept{l.number, slot, log_.chosen(), open.value}, out);
  }
}

void replica::send_open(leading_state& l, instant now, effects& out) {
  while (auto slot = l.open.send_next(limits_, now)) {
    l.told_voters = log_.chosen();
    for (const auto& v : voters_.voters())
      say(v.node, accept{l.number, *slot, log_.chosen(), l.open.at(*slot).value}, out);
  }
}

void replica::on(const node_name& from, journal_id sender, const accepted& m, instant now, effects& out) {
  auto* l = std::get_if<leading_state>(&state_);
  const auto* v = voters_.find(from, sender);
  if (l == nullptr || v == nullptr || m.number != l->number) return;
  if (!has_withdrawn(from)) contacts_.heard(from, now);
  l->acked[v->journal] = now;
  std::erase(l->unproven, from);
  if (l->open.vote(m.slot, v->journal, voters_, l->half)) advance(*l, now, out);
}

// Slots are chosen in any order and taken in order; what earlier leaders had chosen comes by catch_up.
void replica::advance(leading_state& l, instant now, effects& out) {
  while (l.open.first_is_chosen() && l.open.first() == log_.chosen().next() && decides(l.number)) {
    auto slot = l.open.first();
    const auto& value = l.open.at(slot).value;
    const auto* have = log_.find(slot);
    if (have == nullptr || have->number != l.number) { // our own acceptor had no room for it
      log_.put(slot, l.number, value);
      gate_.record(accepted_record(slot, l.number, *value));
    }
    if (!value->commands.empty()) l.news = slot;
    if (*value != batch{}) trace_(now, [&] { return fmt::format("slot {} committed", slot.value); });
    choose_next(out);
    l.open.drop_until(slot);
    l.progress_at = now;
  }
  l.open.drop_until(log_.chosen());
  if (!l.announced && log_.chosen() >= l.recovered_until && decides(l.number)) {
    l.announced = true;
    if (l.half.empty() || planted_.has(plant::half_goes_on)) {
      out.emplace_back(leading{l.number});
    } else {
      half_elects all;
      for (const auto& v : voters_.voters())
        if (std::ranges::binary_search(l.half, v.journal)) all.voters.push_back(v);
      out.emplace_back(std::move(all));
    }
  }
}

void replica::feed_learners(leading_state& l, effects& out) {
  if (l.told_learners < log_.chosen() && !learners_.empty())
    if (auto values = answer(learn{l.told_learners.next()}, log_, limits_))
      for (const auto& [n, how] : learners_) say(n, *values, out);
  l.told_learners = log_.chosen();
  l.feed_at.reset();
}

// Learners get the values, voters hold them already and need to know how far they are chosen: at once where there is
// something to apply, else with the next tick. Whoever misses this asks after the next tick.
//
// A crowd gets several slots at once, and no tick for them: else each step of a failover would wait behind two messages
// to every node and an answer from it.
void replica::tell_progress(leading_state& l, instant now, effects& out) {
  if (learners_.size() <= limits_.crowd) {
    feed_learners(l, out);
    if (l.told_voters < l.news) send_ticks(l, now, out);
    return;
  }
  if (l.told_voters < l.news) {
    l.told_voters = log_.chosen();
    auto t = make_tick(l, now);
    for (const auto& v : voters_.voters())
      if (v.node != self_) say(v.node, t, out);
  }
  if (l.told_learners < log_.chosen() && !l.feed_at) l.feed_at = now + limits_.gather;
  if (l.feed_at && now >= *l.feed_at) feed_learners(l, out);
}

void replica::peer_replays(const node_name& peer, instant now) {
  if (!std::holds_alternative<leading_state>(state_) || has_withdrawn(peer)) return;
  contacts_.heard(peer, now);
  if (std::ranges::binary_search(contacts_.members(), peer)) replaying_[peer] = now;
}

void replica::on(const node_name& from, journal_id sender, const ack& m, instant now, effects& out) {
  if (auto w = wards_.find(from); w != wards_.end() && m.number == watch_.number()) {
    if (!has_withdrawn(from)) w->second.heard = now;
    w->second.until = now + 2 * limits_.leader_silence;
  }
  auto* l = std::get_if<leading_state>(&state_);
  if (l == nullptr || m.number != l->number) return;
  if (!has_withdrawn(from)) contacts_.heard(from, now);
  replaying_.erase(from);
  for (const auto& w : m.wards) contacts_.heard(w.node, now - w.age);
  if (const auto* v = voters_.find(from, sender)) {
    l->acked[v->journal] = now;
    if (learners_.erase(from) > 0) tell_candidates(out);
  } else if (learner is{sender, m.cannot_vote}; learners_[from] != is) {
    if (learners_[from].journal != sender) contacts_.began_anew(from);
    learners_[from] = is;
    tell_candidates(out);
  }
  contacts_.applied(from, m.applied);
  // The newest slot takes a tick or two to be applied. The progress reports of relayed members do not arrive here.
  const bool lags = (now >= l->progress_at + limits_.stall ? m.applied : m.applied.next()) < log_.chosen();
  if (lags || !m.wards.empty()) l->calm_since = now;
}

} // namespace troupe::consensus
