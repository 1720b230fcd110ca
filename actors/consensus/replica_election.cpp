// How a replica comes to lead: it asks (pre-vote), campaigns (phase 1), and stands down for a higher ballot.
#include "actors/consensus/replica.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::consensus {

bool replica::set_restricted(bool restricted, instant now, effects& out) {
  if (std::exchange(restricted_, restricted) == restricted) return false;
  wards_.clear();
  tie_.begin_anew();
  if (!std::holds_alternative<following>(state_)) stand_down(now, limits_.leader_silence, out);
  finish(now, out);
  return true;
}

// A learner asks too: the answers tell it who leads, and make a voter relay to it if the leader cannot be heard.
void replica::ask_for_votes(instant now, effects& out) {
  watch_.tried(now);
  ++attempt_;
  record_progress(); // nobody could tell a daemon that starts anew: it would go by less than this one has shown
  const auto* mine = restricted_ ? nullptr : me();
  if (mine != nullptr) tie_.mind_fellows(mine->journal, now - 3 * limits_.leader_silence / 2); // two questions and more
  // A voter with a hung disk cannot write its own election, so fencing its peer would leave no working node.
  bool gives_way = peers_.must_give_way(now) || own_.disk_blocked_for(now) >= limits_.stall_notice;
  if (gives_way) tie_.begin_anew();
  auto round = mine == nullptr || gives_way ? 0 : tie_.ask(attempt_, mine->journal);
  for (const auto& v : voters_.voters()) {
    if (v.node == self_) continue;
    say(v.node, pre_vote{attempt_, log_.chosen(), round, !unfit_ && !gate_.closed()}, out);
    peers_.asked(v.node, now);
  }
  if (mine == nullptr || (sole_voter_held_ && voters_.voters().size() == 1)) return;
  trace_(now, [] { return "no contact with a leader: requesting pre-votes"; });
  if (std::holds_alternative<asking>(state_)) return; // what was granted still counts
  asking a{{}, attempt_, now + limits_.leader_silence};
  a.grants.add(mine->journal);
  bool enough = voters_.quorum(a.grants);
  state_ = a;
  if (enough) begin_campaign(now, out);
}

// Granting binds nobody, so that asking can be free: only those who have lost the leader themselves grant it, and a
// node that alone lost sight of the leader cannot unseat it. A grant counts for leader_silence, as long as the asker
// has not heard of a leader either. Rejected: until it asks again. Where a round trip takes longer than that nobody is
// elected.
void replica::on(const node_name& from, journal_id sender, const pre_vote& m, instant now, effects& out) {
  catch_up_.told(from, m.chosen);
  bool leads = std::holds_alternative<leading_state>(state_);
  bool lost = !leads && watch_.lost(now);
  pre_vote_answer answer{m.attempt, false, acceptor_.promised(), log_.chosen(), {}, {}, 0};
  answer.granted = lost && me() != nullptr && voters_.find(from, sender) != nullptr;
  if (answer.granted) answer.contacts = contacts_.ages(now);
  if (answer.granted) answer.shared_from = shared_from();
  if (answer.granted && m.round != 0 && tie_.stands() && !disk_prevents_election(now)) {
    tie_.noted(from, m.round);
    answer.round = m.round;
  }
  if (!lost) answer.leader = watch_.leader();
  trace_(now, [&] {
    if (answer.granted) return fmt::format("pre-vote granted to {}", from.text);
    return fmt::format("pre-vote denied to {}{}", from.text, lost ? "" : ": the leader is " + answer.leader.text);
  });
  bool can_relay = watch_.hears_directly(now) && !needs_relay(now) && !withdrawn_at_ && (!restricted_ || me() != nullptr);
  if (!leads && !lost && can_relay && from != watch_.leader() && wards_.size() < max_contacts)
    wards_[from].until = now + 2 * limits_.leader_silence;
  say(from, std::move(answer), out);
}

void replica::on(const node_name& from, journal_id sender, const pre_vote_answer& m, instant now, effects& out) {
  catch_up_.told(from, m.chosen);
  note(m.promised);
  auto* a = std::get_if<asking>(&state_);
  const auto* v = voters_.find(from, sender);
  if (a == nullptr || m.attempt < a->first || m.attempt > attempt_ || !m.granted || v == nullptr) return;
  if (!watch_.lost(now)) return;
  if (!has_withdrawn(from)) contacts_.heard(from, now);
  contacts_.merge(m.contacts, now);
  a->grants.add(v->journal);
  tie_.answered(m.round, v->journal);
  if (voters_.voters().size() == 2 && !planted_.has(plant::wait_for_stalled_peer)) standing_.answered(m, log_, era_);
  if (voters_.quorum(a->grants) && !journal_is_stuck(now)) begin_campaign(now, out);
}

// Other voters, from the next slot on. Whoever led tells all how far the log is, with the election in it, before he
// asks the new ones for their promises; where he votes no more, or does not live to ask, somebody else begins.
void replica::enter_era(instant now, effects& out) {
  bool led = std::holds_alternative<leading_state>(state_);
  if (auto* l = std::get_if<leading_state>(&state_)) {
    watch_.was_led_until(now); // those who voted until now have just answered
    feed_learners(*l, out);
    tell_progress(*l, now, out);
  }
  era_ = voters_.era();
  tie_.reset();
  update_standing();
  recorded_chosen_ = log_.chosen();
  gate_.record(chosen_record(recorded_chosen_));
  gate_.part(out); // a restart must not find a promise of an era that it does not know
  set_members(contacts_.members());
  bool leaderless = std::ranges::find(voters_.voters(), watch_.leader(), &voter::node) == voters_.voters().end();
  if (!std::holds_alternative<following>(state_) || leaderless) stand_down(now, duration{}, out);
  if (led && me() != nullptr) begin_campaign(now, out);
}

// Our own acceptor is asked first. The others hear of the ballot once our promise is durable: otherwise a restart could
// take the same ballot again, and find promises and votes of its former life waiting.
void replica::begin_campaign(instant now, effects& out, std::uint64_t round, std::vector<journal_id> half) {
  auto top = std::max(highest_, acceptor_.promised());
  ballot number{top.era == era_ ? top.round + 1 : 1, me()->journal, era_};
  TROUPE_ASSERT(number.round <= max_round, "an era ends before its rounds do");
  highest_ = number;
  trace_(now, [&] { return fmt::format("starting an election, round {} of era {}", number.round, number.era); });
  watch_.forget(now, limits_.leader_silence);
  state_ = campaigning{campaign{number, log_.chosen(), planted_}, false, now + limits_.leader_silence,
                       now + limits_.retransmit, limits_.retransmit, round, std::move(half)};
  say(self_, question(std::get<campaigning>(state_), log_.chosen().next()), out);
}

// All others are proved dead, and nobody has heard of them since: half of the voters is enough for this ballot.
void replica::campaign_alone(instant now, effects& out) {
  bool open = std::holds_alternative<following>(state_) || std::holds_alternative<asking>(state_);
  if (!open || me() == nullptr || !watch_.lost(now)) return;
  auto half = tie_.found();
  begin_campaign(now, out, half->round, half->ours);
}

prepare replica::question(const campaigning& c, slot_number first) const {
  return {c.phase_one.number(), first, log_.chosen(), c.round, c.half};
}

void replica::resend_prepare(campaigning& c, instant now, effects& out) {
  if (now < c.resend_at) return;
  c.resend_at = now + c.resend_after;
  if (!c.others_asked) return;
  c.resend_after = next_backoff(c.resend_after, limits_.resend_most); // answers may be long, and on their way
  for (const auto& v : voters_.voters()) ask_again(c, v, out);
}

void replica::ask_again(campaigning& c, const voter& v, effects& out) {
  if (!c.others_asked || v.node == self_) return; // ours is not durable yet
  if (auto first = c.phase_one.cursor(v.journal))
    say(v.node, question(c, *first), out);
}

void replica::on(const node_name& from, journal_id sender, const promise& m, instant now, effects& out) {
  auto* c = std::get_if<campaigning>(&state_);
  const auto* v = voters_.find(from, sender);
  if (c == nullptr || v == nullptr || m.number != c->phase_one.number()) return;
  contacts_.heard(from, now);
  if (auto next = c->phase_one.add(*v, m)) say(from, question(*c, *next), out);
  if (from == self_ && !c->others_asked) {
    c->others_asked = true;
    c->resend_at = now;
    resend_prepare(*c, now, out);
  }
  if (!voters_.quorum(c->phase_one.told_all(), c->half)) return;
  auto won = *c; // begin_leading replaces the state that it lies in
  begin_leading(won.phase_one, won.half, now, out);
}

void replica::on(const node_name& from, journal_id, const refusal& m, instant now, effects& out) {
  catch_up_.told(from, m.chosen);
  note(m.promised);
  ballot ours;
  if (auto* c = std::get_if<campaigning>(&state_)) {
    ours = c->phase_one.number();
    if (c->round != 0 && m.promised <= ours) return stand_down(now, limits_.retransmit, out); // not with us alone
  }
  if (auto* l = std::get_if<leading_state>(&state_)) ours = l->number;
  if (!ours.none() && m.promised > ours) stand_down(now, limits_.retransmit, out);
}

// Whatever we were, we follow from now on; `wait` is how long others may take to become leader before we try.
void replica::stand_down(instant now, duration wait, effects& out) {
  auto* l = std::get_if<leading_state>(&state_);
  auto* c = std::get_if<campaigning>(&state_);
  if ((l != nullptr && !l->half.empty()) || (c != nullptr && c->round != 0)) tie_.begin_anew(); // its proofs are used up
  if (l != nullptr && !l->half.empty()) standing_.led_alone(log_);
  bool led = l != nullptr && l->announced;
  if (l != nullptr || c != nullptr) trace_(now, [&] { return led ? "stepped down as leader" : "election abandoned"; });
  watch_.was_led_until(leader_heard(now));
  state_ = following{};
  watch_.forget(now, wait);
  if (led) out.emplace_back(stepped_down{});
}

} // namespace troupe::consensus
