#include "actors/consensus/replica.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::consensus {

static replica_log with_genesis(replica_log log, configuration voters) {
  log.begin_with(std::move(voters));
  return log;
}

replica::replica(node_name self, journal_id journal, configuration voters, const options& limits, recovered from,
                 random_source random, instant now, plants planted)
  : self_(std::move(self))
  , journal_(journal)
  , limits_(limits)
  , planted_(planted)
  , random_(random)
  , new_journal_(from.journal.value == 0)
  , log_(with_genesis(std::move(from.log), std::move(voters)))
  , voters_(log_, planted)
  , era_(voters_.era())
  , gate_(planted)
  , acceptor_(log_, gate_, planted.has(plant::forget_promise) ? ballot{} : from.promised, limits_, planted)
  , watch_(self_, voters_, limits_, random_.fork(), now)
  , catch_up_(self_, limits_)
  , tie_(voters_, planted)
  , standing_(log_)
  , own_(limits_, now)
  , peers_(voters_, limits_)
  , path_(limits_)
  , attempt_(random_.next() >> 1)
  , highest_(acceptor_.promised())
  , recorded_chosen_(log_.chosen()) {
  TROUPE_ASSERT(journal.value != 0 && (new_journal_ || from.journal == journal), "the journal keeps its own id");
  set_members({});
}

void replica::start(instant now, effects& out) {
  own_.journal_opened(now);
  if (new_journal_) gate_.record(identity_record(journal_));
  replay(out);
  finish(now, out);
}

void replica::replay(effects& out) const {
  if (log_.snapshot()) out.emplace_back(install_snapshot{log_.snapshot_slot(), log_.snapshot()});
  for (auto it = log_.from(log_.snapshot_slot().next()); it != log_.end() && it->first <= log_.chosen(); ++it)
    out.emplace_back(apply{it->first, it->second.value});
}

void replica::seek_snapshot(bool seeks) {
  if (!seeks) search_.reset();
  else if (!search_) search_.emplace(self_, limits_);
}

void replica::set_members(std::vector<node_name> members) {
  for (const auto& v : voters_.voters()) members.push_back(v.node);
  std::ranges::sort(members);
  members.erase(std::unique(members.begin(), members.end()), members.end());
  std::erase(members, self_);
  std::erase_if(replaying_, [&](const auto& r) { return !std::ranges::binary_search(members, r.first); });
  std::erase_if(learners_, [&](const auto& l) { return !std::ranges::binary_search(members, l.first); });
  peers_.keep_only(members);
  contacts_.set_members(std::move(members));
  silent_.reset(); // the next tick speaks of others
}

void replica::receive(const node_name& from, const message& m, instant now, effects& out) {
  if (from == self_) return; // what we tell ourselves never leaves
  if (admit(from, m, now, out)) handle(from, m, now, out);
  if (search_ && log_.chosen() >= catch_up_.newest()) // otherwise catch_up_ may need the chunks
    if (auto question = search_->heard(from, now)) say(from, *question, out);
  finish(now, out);
}

void replica::handle(const node_name& from, const message& m, instant now, effects& out) {
  std::visit([&](const auto& body) { on(from, m.sender, body, now, out); }, m.body);
}

// The slot after the last chosen one is decided, and its value lies in the log.
void replica::choose_next(effects& out) {
  const auto& value = log_.choose_next().value;
  out.emplace_back(apply{log_.chosen(), value});
}

// True: whoever proposes in this ballot counts on voters that vote no more. He is told how far the log is, and of a
// ballot of our era that is below all that are in use, for he may have begun one himself by now.
bool replica::is_past(const node_name& from, ballot number, effects& out) {
  if (number.era >= voters_.era() || planted_.has(plant::mix_eras)) return false;
  say(from, refusal{std::max(acceptor_.promised(), ballot{1, journal_id{1}, voters_.era()}), log_.chosen()}, out);
  return true;
}

// False: he and we count on different voters. One of us has to learn who votes.
bool replica::of_our_era(const node_name& from, ballot number, slot_number chosen, effects& out) {
  if (number.era > voters_.era()) catch_up_.told(from, chosen);
  return !is_past(from, number, out) && (number.era == voters_.era() || planted_.has(plant::mix_eras));
}

void replica::note(ballot number) {
  if (number.era <= voters_.era()) highest_ = std::max(highest_, number);
}

void replica::durable(sync_token token, instant now, effects& out) {
  gate_.durable(token);
  own_.write_finished(token, now);
  while (auto held = gate_.next_released()) say(held->to, std::move(held->body), out);
  finish(now, out);
}

void replica::record_progress() {
  if (log_.chosen() <= recorded_chosen_) return;
  recorded_chosen_ = log_.chosen();
  gate_.record(chosen_record(recorded_chosen_));
}

sync_token replica::write_progress(effects& out) {
  if (auto* l = std::get_if<leading_state>(&state_)) feed_learners(*l, out); // this daemon may be about to end
  record_progress();
  gate_.flush(out);
  return gate_.issued();
}

sync_token replica::test_disk(instant now, effects& out) {
  recorded_chosen_ = log_.chosen();
  gate_.record(chosen_record(recorded_chosen_));
  finish(now, out);
  return gate_.issued();
}

void replica::lose_journal(journal_id stand_in, instant now, effects& out) {
  if (!std::holds_alternative<following>(state_)) stand_down(now, limits_.leader_silence, out);
  journal_ = stand_in;
  gate_.close();
  own_.journal_closed();
  to_self_.clear(); // what a voter said to itself
  finish(now, out);
}

void replica::stands(bool does, instant now, effects& out) {
  if (does == standing_.has_joined()) return;
  standing_.set_joined(does);
  update_standing();
  finish(now, out);
}

void replica::proved_dead(std::uint64_t round, const node_name& who, instant now, effects& out) {
  tie_.proved_dead(round, who);
  peers_.reported_off(who, now);
  finish(now, out);
}

void replica::opinion(const node_name& node, bool suspected, instant now, effects& out) {
  watch_.opinion(node, suspected, now);
  time_reached(now, out);
}

void replica::stream_lost(const node_name& peer, instant now, effects& out) {
  catch_up_.stream_lost(peer, now);
  for (const auto& v : voters_.voters()) {
    if (v.node != peer) continue;
    if (auto* l = std::get_if<leading_state>(&state_)) resend_lost(*l, v, out);
    if (auto* c = std::get_if<campaigning>(&state_)) ask_again(*c, v, out);
  }
  finish(now, out);
}

void replica::time_reached(instant now, effects& out) {
  std::erase_if(wards_, [&](const auto& w) { return now >= w.second.until; });
  if (auto* l = std::get_if<leading_state>(&state_)) {
    lead(*l, now, out);
  } else if (auto* c = std::get_if<campaigning>(&state_)) {
    if (now >= c->until)
      stand_down(now, limits_.suspect_silence, out);
    else
      resend_prepare(*c, now, out);
  } else {
    auto* a = std::get_if<asking>(&state_);
    if (a != nullptr && (now >= a->until || !watch_.lost(now))) state_ = following{};
    if (now >= watch_.try_at() && watch_.lost(now)) ask_for_votes(now, out);
  }
  finish(now, out);
}

instant replica::next_deadline() const {
  instant at = watch_.try_at();
  if (auto* l = std::get_if<leading_state>(&state_)) at = std::min(lead_again(*l), l->feed_at.value_or(instant::max()));
  if (auto* c = std::get_if<campaigning>(&state_)) at = std::min(c->until, c->resend_at);
  if (auto* a = std::get_if<asking>(&state_)) at = std::min(at, a->until);
  if (auto retry = catch_up_.retry_at()) at = std::min(at, *retry);
  if (!vouched_.empty() && !std::holds_alternative<leading_state>(state_))
    at = std::min(at, watch_.heard_at() + limits_.suspect_silence);
  return at;
}

void replica::finish(instant now, effects& out) {
  if (tie_.won() && !awaits_silence(now)) campaign_alone(now, out);
  for (;;) {
    if (era_ != voters_.era()) enter_era(now, out);
    if (auto* l = std::get_if<leading_state>(&state_)) send_open(*l, now, out);
    if (to_self_.empty()) break;
    message m{journal_, std::move(to_self_.front())};
    to_self_.pop_front();
    handle(self_, m, now, out);
  }
  if (auto* l = std::get_if<leading_state>(&state_)) tell_progress(*l, now, out);
  if (auto q = catch_up_.ask(log_.chosen(), voters_, now)) say(q->to, std::move(q->body), out);
  watch_progress(now, out);
  if (gate_.has_records()) record_progress(); // it rides along: no sync of its own
  gate_.flush(out);
  if (gate_.has_pending()) own_.write_issued(gate_.issued(), now);
  attach_reports(now, out);
  bool much = log_.chosen().since(log_.snapshot_slot()) >= limits_.snapshot_after ||
              log_.beyond_snapshot_bytes() >= limits_.snapshot_after_bytes;
  if (much && !snapshot_wanted_ && log_.chosen() >= retry_snapshot_at_) {
    snapshot_wanted_ = true;
    out.emplace_back(want_snapshot{});
  }
  emit_leader(out);
  tell_split(now, out);
  bool leads = std::holds_alternative<leading_state>(state_);
  if (!leads && (watch_.leader().empty() || now >= watch_.heard_at() + limits_.suspect_silence)) {
    silent_.reset();
    vouch({}, out);
  }
}

void replica::say(const node_name& to, message_body body, effects& out) {
  if (to == self_)
    to_self_.push_back(std::move(body));
  else
    out.emplace_back(send{to, message{journal_, std::move(body)}});
}

void replica::say_when_durable(const node_name& to, message_body body, effects& out) {
  if (gate_.passes(to, body)) say(to, std::move(body), out);
}

void replica::emit_leader(effects& out) {
  if (last_known_.leader == watch_.leader() && last_known_.via == watch_.via()) return;
  last_known_ = {watch_.leader(), watch_.via()};
  out.emplace_back(last_known_);
}

void replica::vouch(std::vector<node_name> members, effects& out) {
  if (members == vouched_) return;
  vouched_ = std::move(members);
  out.emplace_back(vouched_for{vouched_});
}

void replica::tell_candidates(effects& out) const {
  candidates able;
  for (const auto& [node, l] : learners_)
    if (!l.lost_it) able.who.push_back({node, l.journal});
  out.emplace_back(std::move(able));
}

// That something was chosen in our own ballot nobody can know before we do.
bool replica::may_be_behind() const {
  return std::any_of(log_.from(log_.chosen().next()), log_.end(), [&](const auto& slot) {
    return slot.second.number != led_ && !slot.second.value->commands.empty();
  });
}

void replica::tell_split(instant now, effects& out) {
  even_split now_is;
  bool open = std::holds_alternative<following>(state_) || std::holds_alternative<asking>(state_);
  if (auto half = tie_.found(); half && open) now_is = {half->round, std::move(half->others), half->heard};
  if (now_is.round == split_.round && now_is.others == split_.others) return;
  split_ = std::move(now_is);
  split_.behind = split_.round != 0 && may_be_behind();
  split_.chosen = log_.chosen();
  split_.refuted = std::exchange(refuted_, {});
  describe_stalls(split_, now);
  out.emplace_back(split_);
}

std::vector<node_name> replica::heard_of(const std::vector<contact>& silent) const {
  std::vector<std::string_view> names;
  for (const auto& c : silent) names.emplace_back(c.node.text);
  std::ranges::sort(names);
  auto heard = contacts_.members();
  std::erase_if(heard, [&](const node_name& n) { return std::ranges::binary_search(names, std::string_view(n.text)); });
  return heard;
}

void replica::snapshot_made(slot_number slot, shared_bytes state, instant now, effects& out) {
  snapshot_wanted_ = false;
  if (slot <= log_.snapshot_slot()) return; // one that was installed meanwhile is newer
  if (state->size() > limits_.max_snapshot_bytes) { // nobody could read it, so the journal must stay
    retry_snapshot_at_ = slot.plus(limits_.snapshot_after);
    return;
  }
  log_.cut(slot, std::move(state), limits_.keep_behind);
  gate_.record(snapshot_record(slot, log_.voters_at_snapshot(), *log_.snapshot()));
  finish(now, out);
}

bool replica::leader_lost(instant now) const {
  return !std::holds_alternative<leading_state>(state_) && watch_.lost(now);
}

std::vector<member_contact> replica::leader_contact() const {
  auto all = contacts_.all();
  for (auto& m : all) {
    m.learner = learners_.contains(m.node);
    m.withdrawn_for = peers_.withdrawn_for(m.node);
  }
  return all;
}

replica_status replica::status() const {
  replica_status s{me() != nullptr ? role::follower : role::learner,
                   acceptor_.promised(),
                   log_.chosen(),
                   newest_known(),
                   log_.snapshot_slot(),
                   log_.size(),
                   0,
                   0,
                   leader(),
                   {}};
  s.disk_slow = own_.last_write_was_slow();
  if (std::holds_alternative<campaigning>(state_)) s.now = role::candidate;
  if (auto* l = std::get_if<leading_state>(&state_)) {
    s.now = role::leader;
    s.open = l->open.size();
    s.waiting = l->open.waiting();
    for (const auto& [node, how] : learners_) s.learners.push_back(node);
  } else if (!leader().empty()) {
    s.learners = mute_;
    if (watch_.via() != leader()) s.relay = watch_.via();
  } else {
    for (const auto& v : voters_.voters())
      if (tie_.has_given_up(v)) s.learners.push_back(v.node);
  }
  return s;
}

} // namespace troupe::consensus
