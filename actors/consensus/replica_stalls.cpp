// How a replica handles partial failures: its own stall, stalled peers, and a one-way path to the leader.
// docs/internals/safety-consensus.md#a-stalled-node gives the reason for each rule.
#include "actors/consensus/replica.hpp"

#include <algorithm>

namespace troupe::consensus {

bool replica::is_blocked(instant now) const {
  const auto* l = std::get_if<leading_state>(&state_);
  return l == nullptr ? watch_.lost(now) : !l->open.empty() && now >= l->progress_at + limits_.stall;
}

bool replica::may_exclude() const {
  const bool may_stand = tie_.stands() || standing_.is_confirmed(voters_.era());
  return me() != nullptr && may_stand && voters_.voters().size() % 2 == 0 && !planted_.has(plant::ignore_stalls);
}

void replica::update_standing() {
  tie_.stands(standing_.holds(voters_.era()));
}

// See pre_vote_answer::shared_from. A voter that is campaigning alone may still decide any slot.
slot_number replica::shared_from() const {
  const auto* c = std::get_if<campaigning>(&state_);
  const bool campaigns_alone = c != nullptr && c->round != 0;
  if (!standing_.has_joined() || voters_.voters().size() != 2 || campaigns_alone) return {};
  return standing_.shared_from();
}

// The messages of an excluded voter do not end the round, so its proof counts only when they have stopped.
bool replica::awaits_silence(instant now) const {
  return std::ranges::any_of(voters_.voters(), [&](const voter& v) {
    return peers_.exclusion_of(v.node) != exclusion::none && !peers_.has_fallen_silent(v.node, now);
  });
}

// Pending writes and held messages must not pile up behind a disk that never answers.
bool replica::journal_is_stuck(instant now) const {
  return own_.disk_blocked_for(now) >= limits_.stall_limit && !planted_.has(plant::ignore_stalls) &&
         peers_.all_voters_report();
}

bool replica::disk_prevents_election(instant now) const {
  return own_.write_latency(now) >= limits_.leader_silence;
}

// Returns false if the message is to be dropped.
bool replica::admit(const node_name& from, const message& m, instant now, effects& out) {
  const auto before = peers_.exclusion_of(from);
  peers_.received(from, m, {is_blocked(now), own_.disk_slow(now), may_exclude(), planted_.has(plant::trust_deaf_peer)},
                  now);
  const auto after = peers_.exclusion_of(from);
  if (auto* l = std::get_if<leading_state>(&state_); l != nullptr && m.progress)
    if (m.progress->disk_slow || m.progress->cause != stall_cause::none) l->calm_since = now;
  if (after == exclusion::none || after != before) tie_.heard(from, m, now);
  if (voters_.find(from, m.sender) != nullptr) {
    standing_.set_peer_stalled(after != exclusion::none && after != exclusion::deaf);
    update_standing();
  }
  if (after != exclusion::none) {
    // A deaf voter has been counting turns since it last heard this node.
    if (after == exclusion::deaf && after != before) tie_.count_turns_from(from, now - m.progress->unheard);
    const bool refutes = tie_.has_proof(from) && peers_.outlives_power_off(from, now);
    if (refutes) refuted_.push_back(from);
    if (after != before || refutes) restart_split(now, out);
    return false;
  }
  if (is_periodic(m.body)) return true;
  if (from == watch_.leader()) path_.stream_data_received();
  if (std::holds_alternative<snapshot_chunk>(m.body)) own_.snapshot_data_received();
  const bool needs_write = std::holds_alternative<prepare>(m.body) || std::holds_alternative<accept>(m.body) ||
                           std::holds_alternative<learned>(m.body) || std::holds_alternative<snapshot_chunk>(m.body);
  return !needs_write || !journal_is_stuck(now);
}

// The pre-vote also informs the excluded voter at once.
void replica::restart_split(instant now, effects& out) {
  stand_down(now, duration{}, out);
  tie_.begin_anew();
  ask_for_votes(now, out);
}

void replica::watch_progress(instant now, effects& out) {
  if (own_.observe(log_.chosen(), newest_known(), now)) peers_.log_advanced();
  if (!own_.over_limit() || !peers_.all_voters_report() || planted_.has(plant::ignore_stalls)) {
    withdrawn_at_.reset();
  } else if (!withdrawn_at_) {
    withdrawn_at_ = now;
    if (!std::holds_alternative<following>(state_)) stand_down(now, limits_.leader_silence, out);
  }
  probe_while_blocked(now, out);
}

// A blocked log causes few writes and little TCP traffic. Probes show which of the two fails, and when it works again.
void replica::probe_while_blocked(instant now, effects& out) {
  if (own_.log_idle_for(now) < limits_.resend_most || now < next_probe_ || me() == nullptr) return;
  next_probe_ = now + limits_.stall;
  bool any = false;
  for (const auto& v : voters_.voters()) {
    if (!peers_.is_blocked(v.node, now)) continue;
    say(v.node, learn{log_.chosen().next()}, out);
    any = true;
  }
  if (any && own_.latency_outdated(now) && log_.chosen() > slot_number{}) {
    recorded_chosen_ = log_.chosen();
    gate_.record(chosen_record(recorded_chosen_));
  }
}

void replica::attach_reports(instant now, effects& out) const {
  for (auto& e : out) {
    auto* s = std::get_if<send>(&e);
    if (s == nullptr || s->what.progress || !is_periodic(s->what.body)) continue;
    s->what.progress = progress_report{is_blocked(now), own_.disk_slow(now), own_.cause(now), withdrawn_at_.has_value(),
                                       peers_.exclusion_of(s->to)};
    if (s->what.progress->blocked) s->what.progress->unheard = peers_.long_silence_of(s->to, now);
  }
}

void replica::describe_stalls(even_split& split, instant now) const {
  if (split.others.empty()) return;
  const auto all_others = [&](auto is) { return std::ranges::all_of(split.others, is); };
  split.behind = split.behind || disk_prevents_election(now);
  split.daemons_answer = all_others(
      [&](const node_name& n) { return peers_.exclusion_of(n) != exclusion::none && peers_.is_reachable(n, now); });
  split.unopposed = all_others([&](const node_name& n) { return peers_.gives_way(n, now); });
  split.requested = all_others([&](const node_name& n) { return peers_.exclusion_of(n) == exclusion::requested; });
  split.backdated =
      std::ranges::any_of(split.others, [&](const node_name& n) { return peers_.exclusion_of(n) == exclusion::deaf; });
}

bool replica::request_fencing(const node_name& target, instant now, effects& out) {
  const auto& all = voters_.voters();
  const bool is_peer = all.size() == 2 && target != self_ && std::ranges::count(all, target, &voter::node) == 1;
  if (restricted_ || !is_peer || !may_exclude() || !leader_lost(now) || own_.log_idle_for(now) < limits_.stall)
    return false;
  if (disk_prevents_election(now) || peers_.must_give_way(now)) return false;
  if (peers_.exclusion_of(target) == exclusion::requested) return true;
  const auto stalled_peers = peers_.stalled(now);
  if (!tie_.stands() && std::ranges::count(stalled_peers, target, &stalled_node::node) == 0) return false;
  peers_.request_fencing(target, now);
  standing_.set_peer_stalled(true);
  update_standing();
  restart_split(now, out);
  finish(now, out);
  return true;
}

void replica::fencing_failed(std::uint64_t round) {
  if (round == split_.round) peers_.cancel_fence_requests();
}

bool replica::quorum_blocked(instant now) const {
  if (withdrawn_at_ || planted_.has(plant::stop_during_stall)) return false;
  // The others are fenced, and the election only waits for the disks of this half.
  if (const auto* c = std::get_if<campaigning>(&state_); c != nullptr && c->round != 0) return true;
  // The reports from before its election are still recent.
  if (std::holds_alternative<leading_state>(state_) && !is_blocked(now)) return false;
  return peers_.quorum_blocked(is_blocked(now) ? me() : nullptr, now);
}

std::vector<stalled_node> replica::stalled(instant now) const {
  const bool follows = !std::holds_alternative<leading_state>(state_) && !watch_.lost(now);
  auto list = follows ? stalled_by_tick_ : peers_.stalled(now);
  std::erase_if(list, [&](const stalled_node& s) { return s.node == self_; });
  // In a minority partition the log stands still for lack of votes, which is no sign of a blocked connection.
  voter_set reachable;
  for (const auto& v : voters_.voters())
    if (v.node == self_ || peers_.is_reachable(v.node, now)) reachable.add(v.journal);
  if (!follows && !voters_.quorum(reachable))
    std::erase_if(list, [](const stalled_node& s) { return s.cause == stall_cause::network; });
  if (const auto cause = own_.cause(now); cause != stall_cause::none) list.insert(list.begin(), {self_, cause});
  for (const auto& [node, at] : replaying_)
    if (!follows && now < at + limits_.leader_silence) list.push_back({node, stall_cause::replay});
  if (list.size() > max_stalled) list.resize(max_stalled);
  return list;
}

bool replica::needs_relay(instant now) const {
  return path_.needs_relay(now) && !withdrawn_at_ && !planted_.has(plant::trust_one_way_link);
}

// For a tick that came directly from the leader. Returns true if a relay stays in use in spite of it.
bool replica::keeps_relay(const node_name& leader, const tick& m, instant now, effects& out) {
  if (m.number != watch_.number() || leader != watch_.leader()) return false;
  path_.tick_received(m, self_, log_.chosen(), now);
  if (!needs_relay(now)) return false;
  if (watch_.via() != leader && now < watch_.heard_at() + limits_.suspect_silence) return true;
  if (path_.take_relay_request(now))
    for (const auto& v : voters_.voters())
      if (v.node != self_ && v.node != leader) say(v.node, pre_vote{attempt_, log_.chosen()}, out);
  return false;
}

// A learner with a slow disk is not elected: as one of two voters, it would block the log again.
ack replica::make_ack(ballot number, instant now) const {
  return {number, applied_, {}, unfit_ || gate_.closed() || own_.disk_slow(now)};
}

} // namespace troupe::consensus
