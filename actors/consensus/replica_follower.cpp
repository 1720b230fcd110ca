// What a replica does for others: it promises, accepts, follows, learns, and relays to those who cannot hear the
// leader.
#include "actors/consensus/replica.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::consensus {

void replica::on(const node_name& from, journal_id sender, const prepare& m, instant now, effects& out) {
  if (!of_our_era(from, m.number, m.chosen, out)) return;
  const auto* v = voters_.find(from, sender);
  if (me() == nullptr || v == nullptr || v->journal != m.number.proposer) return;
  // Whoever counts on us alone with others that he names must not be let through after somebody else has spoken.
  if (m.round != 0 && from != self_ && !tie_.holds(from, m.round, m.half)) {
    say(from, refusal{acceptor_.promised(), log_.chosen()}, out);
    return;
  }
  bool news = m.number > acceptor_.promised();
  auto reply = acceptor_.answer(m);
  if (std::holds_alternative<refusal>(reply)) {
    say(from, std::move(reply), out);
    return;
  }
  note(m.number);
  if (news && from != self_) stand_down(now, limits_.leader_silence, out);
  say_when_durable(from, std::move(reply), out);
}

void replica::on(const node_name& from, journal_id sender, const accept& m, instant now, effects& out) {
  if (!of_our_era(from, m.number, m.chosen, out)) return;
  const auto* v = voters_.find(from, sender);
  if (me() == nullptr || v == nullptr || v->journal != m.number.proposer) return;
  auto reply = acceptor_.answer(m);
  if (!reply) return;
  if (std::holds_alternative<refusal>(*reply)) {
    say(from, std::move(*reply), out);
    return;
  }
  if (from != self_) follow(from, m.number, from, now, out);
  say_when_durable(from, std::move(*reply), out);
  if (from == self_) return;
  contacts_.heard(from, now);
  take_chosen(m.number, m.chosen, out);
  catch_up_.told(from, m.chosen);
}

// False: this is not a leader to follow, or the word of a relay that we do not need.
bool replica::follow(const node_name& leader, ballot number, const node_name& via, instant now, effects& out) {
  if (number < watch_.number()) return false;
  bool wants_relay = watch_.via() == leader && needs_relay(now);
  if (!wants_relay && !watch_.heeds(leader, via, now)) return false;
  note(number);
  if (!std::holds_alternative<following>(state_)) stand_down(now, limits_.leader_silence, out);
  if (watch_.leader() != leader)
    trace_(now, [&] { return fmt::format("following {}, round {} of era {}", leader.text, number.round, number.era); });
  watch_.heard(leader, number, via, now);
  if (!planted_.has(plant::keep_old_proof)) tie_.begin_anew(); // also if it is one of our half, and we hear nobody else
  return true;
}

void replica::on(const node_name& from, journal_id sender, const tick& m, instant now, effects& out) {
  if (is_past(from, m.number, out)) return;
  const auto* v = voters_.proposer(m.number);
  // Who lags may not know the leader among the voters yet, and still follows it: else it would count as silent.
  const auto leader = v != nullptr ? v->node : sender == m.number.proposer ? from : node_name{};
  if (leader.empty()) return catch_up_.told(from, m.chosen);
  if (leader == self_) return;
  if (me() != nullptr && m.number < acceptor_.promised()) {
    say(from, refusal{acceptor_.promised()}, out);
    // Refusals travel over TCP. If that is blocked, follow like a learner; the acceptor keeps its promise.
    bool proposes = std::holds_alternative<campaigning>(state_) || std::holds_alternative<leading_state>(state_);
    if (!path_.refusal_lost(m.number, now) || proposes) return;
  }
  if (from == leader && keeps_relay(leader, m, now, out)) return say(from, make_ack(m.number, now), out);
  if (!follow(leader, m.number, from, now, out)) return;
  contacts_.heard(from, now);
  contacts_.ticked(m.silent, now);
  pass_on_word(m, out);
  std::erase_if(wards_, [&](const auto& w) { return now >= w.second.until; });
  mute_ = m.mute;
  stalled_by_tick_ = m.stalled;
  take_chosen(m.number, m.chosen, out);
  catch_up_.told(from, m.chosen);
  const bool has_open_slot = m.chosen > log_.chosen() || log_.find(log_.chosen().next()) != nullptr;
  if (may_pause_writes() && !has_open_slot) own_.nothing_to_commit(now);
  // The leader's election lies in what we have, and we have not seen it.
  unfit_ = unfit_ || (m.number.era > voters_.era() && log_.chosen() >= m.chosen);
  auto reply = make_ack(m.number, now);
  if (from == leader && !wards_.empty()) {
    relay(m, now, out);
    for (const auto& [node, w] : wards_)
      if (w.heard) reply.wards.push_back({node, now - *w.heard});
  }
  say(from, std::move(reply), out);
}

// Whom the tick does not name, the leader has heard. What it says changes seldom: a tick must not cost a walk over all.
void replica::pass_on_word(const tick& m, effects& out) {
  if (silent_ && std::ranges::equal(*silent_, m.silent, {}, &contact::node, &contact::node)) return;
  silent_ = m.silent;
  vouch(heard_of(m.silent), out);
}

void replica::relay(const tick& m, instant now, effects& out) {
  for (const auto& [node, w] : wards_)
    if (now < w.until) say(node, m, out);
}

// What we accepted in the leader's own ballot is what it has chosen: one value a slot in one ballot. What we accepted
// in an older one may have lost, so it is asked for.
void replica::take_chosen(ballot number, slot_number chosen, effects& out) {
  while (log_.chosen() < chosen && decides(number)) {
    const auto* have = log_.find(log_.chosen().next());
    if (have == nullptr || (have->number != number && !planted_.has(plant::choose_any_ballot))) return;
    choose_next(out);
  }
}

void replica::on(const node_name& from, journal_id, const learn& m, instant, effects& out) {
  if (auto reply = answer(m, log_, limits_)) say(from, std::move(*reply), out);
}

void replica::on(const node_name& from, journal_id, const snapshot_ask& m, instant, effects& out) {
  if (auto reply = answer(m, log_, limits_)) say(from, std::move(*reply), out);
}

void replica::on(const node_name& from, journal_id, const learned& m, instant now, effects& out) {
  if (m.first > log_.chosen().next()) return; // out of order: asked for when it is missed
  bool news = false;
  for (std::size_t i = log_.chosen().next().since(m.first); i < m.values.size(); ++i) {
    auto slot = m.first.plus(i);
    const auto* have = log_.find(slot);
    if (have == nullptr || *have->value != *m.values[i]) {
      log_.put(slot, ballot{}, m.values[i]);
      gate_.record(accepted_record(slot, ballot{}, *m.values[i]));
    }
    choose_next(out);
    news = true;
  }
  catch_up_.told(from, m.chosen);
  if (!news) return;
  catch_up_.answered();
  after_learning(now, out);
}

void replica::on(const node_name& from, journal_id, const snapshot_chunk& m, instant now, effects& out) {
  if (search_ && m.slot <= log_.chosen()) {
    auto [next, found] = search_->add(from, m, log_.snapshot_slot(), now);
    if (next) say(from, *next, out);
    if (!found) return;
    log_.cut(found->slot, std::move(found->state), limits_.keep_behind);
    gate_.record(snapshot_record(log_.snapshot_slot(), log_.voters_at_snapshot(), *log_.snapshot()));
    return replay(out);
  }
  auto whole = catch_up_.add(from, m, log_.chosen());
  if (!whole) return;
  gate_.record(snapshot_record(whole->slot, whole->voters, *whole->state));
  log_.install(whole->slot, whole->state, std::move(whole->voters));
  out.emplace_back(install_snapshot{whole->slot, whole->state});
  after_learning(now, out);
}

void replica::after_learning(instant now, effects& out) {
  if (auto* l = std::get_if<leading_state>(&state_)) advance(*l, now, out);
}

} // namespace troupe::consensus
