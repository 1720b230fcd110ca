#include "actors/fencing/fencing_split.hpp"

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/env/plant.hpp"
#include "actors/fencing/last_contact.hpp"
#include "actors/fencing/precedence.hpp"
#include "actors/fencing/slowest_off.hpp"
#include "messages/config/storage_fencing.hpp"

#include <fmt/format.h>

namespace troupe::fencing {

namespace {

// Any proof may be the one that wins the round: its words last as long again as a loss takes.
void renew_words(fencing_actor* self) {
  auto& state = self->state;
  state.words_end = env::now_of(self) + state.timers.lost_if_suspected;
  state.split_alarm.set(self, state.words_end);
}

// While their round goes on, none of those whom they call dead has spoken.
void forget_old_words(fencing_actor* self) {
  auto& state = self->state;
  if (env::now_of(self) >= state.words_end && state.words_of != state.sought.round) state.core->forget_words();
}

// The cause of the loss, for the history and `troupe why`.
std::string evidence_of(const fencing_state& state, const split_duties::proved& p) {
  if (!p.powered_off_here) return "its power is off";
  const char* fault = "did not answer";
  if (state.sought.daemons_answer && !state.sought.backdated) fault = "was stalled";
  if (state.sought.requested) fault = "an operator requested fencing";
  return fmt::format("it had power but {}, so {} powered it off", fault, state.set.self.text);
}

void do_for_half(fencing_actor* self, const split_duties::proved& p) {
  auto& state = self->state;
  if (p.round == state.words_of) renew_words(self);
  if (auto boot = state.split.boot_of(p.target)) state.core->was_off(p.target, *boot, evidence_of(state, p));
  state.core->was_off_at(p.target, p.level, state.split.failures());
  self->send(state.set.replica, consensus::off_for_sure{p.round, p.target});
}

void do_for_half(fencing_actor* self, const split_duties::failed& f) {
  self->send(self->state.set.replica, consensus::no_proof{f.round, true});
}

void do_for_half(fencing_actor* self, const split_duties::gave_up& g) {
  self->send(self->state.set.replica, consensus::no_proof{g.round});
}

void do_for_half(fencing_actor* self, const split_duties::may_land& m) {
  auto c = command::from_node(self->state.set.self, command::late_power_off{m.target});
  carry_out(self, duties::outputs{duties::say{std::move(c)}});
}

// After a disk error there is no answer, and this node has lost its vote.
void do_for_half(fencing_actor* self, split_duties::sync_journal) {
  self->request(self->state.set.replica, caf::infinite, consensus::sync_journal{})
      .then([self](consensus::written_down) { carry_out(self, self->state.split.synced(env::now_of(self))); },
            [](const caf::error&) {});
}

// Orders, withdrawals and remarks are those of an attempt in the log.
void do_for_half(fencing_actor* self, const duties::output& usual) {
  carry_out(self, duties::outputs{usual});
}

// A daemon that is away for a moment need not cost its machine: as in loss_watch.
void spare_hosts(fencing_actor* self) {
  auto& state = self->state;
  if (state.sought.daemons_answer) return; // a firewall refuses the connections
  for (const auto& [node, at] : state.hosts)
    if (at > state.sought.heard) state.split.spare_until(node, state.sought.heard + state.timers.restart_grace);
}

void give_up_turn_if_unfit(fencing_actor* self) {
  auto& state = self->state;
  const auto is_met_there = [&](address::condition_id id) { return state.met_by_others.contains(id); };
  if (std::ranges::none_of(state.failed_here, is_met_there) || !state.split.give_up_turn()) return;
  remark_on(self, true, "this node cannot serve a virtual IP, so the other voters get the first turn to fence",
            env::log_kind::even_split);
  state.split_alarm.set(self, state.split.next_deadline());
}

// Nobody can end the maintenance while nobody leads, but it may end by itself: each node counts its cluster time on.
void rest(fencing_actor* self, const cluster::state_is& told) {
  auto& state = self->state;
  auto now = env::now_of(self);
  remark_on(self, false, "only half of the voters are reachable. Not fencing: the cluster is in maintenance.",
            env::log_kind::even_split);
  state.rested_in = state.sought.round;
  carry_out(self, state.split.begin(now, {}));
  self->send(state.set.replica, consensus::no_proof{state.sought.round});
  const auto* all = told.whole->find(cluster::directive_key{command::directive_kind::maintenance, ""});
  if (all->value.expires) state.rest_alarm.set(self, now + (*all->value.expires - told.now));
}

void seek_proofs(fencing_actor* self, const cluster::state_is& told) {
  self->state.timers = conf::timers_of(told.whole->config().value); // an operator's word needs them in any case
  // An operator's order holds in maintenance, too. Its own shot takes the majority away that would hear of its proof.
  bool ordered = std::ranges::all_of(self->state.sought.others,
                                     [&](const auto& node) { return cluster::fencing_ordered(*told.whole, node); });
  ordered = ordered || self->state.sought.requested;
  if (!ordered && cluster::fencing_rests(*told.whole, told.now)) return rest(self, told);
  auto& state = self->state;
  auto now = env::now_of(self);
  const auto& s = *told.whole;
  const auto& sought = state.sought;
  const bool has_rested = std::exchange(state.rested_in, 0) == sought.round; // the first turns begin only now
  split_duties::round r{.number = sought.round, .chosen = sought.chosen};
  std::vector<node_name> ours;
  for (const auto& v : s.constitution().voters)
    if (std::ranges::find(sought.others, v.node) == sought.others.end()) ours.push_back(v.node);
  for (const auto& target : sought.others) {
    const auto* m = cluster::member_of(s, target);
    auto& w = r.targets.emplace_back(split_duties::wanted{target, m != nullptr ? m->boot : log_index{}, {}});
    for (const auto& d : s.config().value.devices)
      if (std::ranges::find(d.targets, target) != d.targets.end() && !config::shuts_out(d) && // that changes no votes
          (!needs_obedience(d) ||
           disobedience(s, target, d.name, disks_to_agree_on(d, state.set.agents.sbd_disks)).empty()))
        w.devices.push_back(d);
    for (const auto& d : w.devices) {
      if (cluster::is_plug_distrusted(s, d.name, target)) w.distrusted.insert(d.name);
      if (is_known_to_fail(s, {d.level, state.set.self}, target)) w.failing_levels.insert(d.level);
    }
    cluster::for_each_holder_on(s, target, [&](const cluster::holder_key&, const cluster::holder& h) {
      w.holds_primary = w.holds_primary || (!ordered && !sought.unopposed && h.role == config::role::promoted &&
                                            std::holds_alternative<cluster::running>(h.now));
    });
  }
  if (ours.empty() || sought.others.empty()) return;
  // What was said meanwhile lies unread if we stood still: it is read long before half of `tolerate` is over.
  r.shoot_from = std::max(sought.heard + state.timers.lost_if_suspected, now + state.timers.tolerate / 2);
  r.only_reads = !ordered && holds_fire(s, state.set.self);
  r.late_margin = s.config().value.late_margin;
  // A daemon that has never heard them cannot tell since when they count: as one who is behind, it comes after them.
  r.turn = turn_to_shoot(s, ours, sought.others, sought.behind || sought.heard == instant{});
  if (sought.unopposed || state.set.takes_first_turn) r.turn = 0;
  r.starts_late = (sought.requested || (sought.backdated && !has_rested)) && !sought.unopposed;
  r.turn_lasts = turn_length(s);
  r.is_measured = !s.has(feature::full_turns) || unmeasured_voters(s).empty();
  r.fallback = fallback_time(s);
  r.needs_sync = !state.env->planted(env::plant::fence_without_sync);
  // Without fencing, a majority that this half cannot see would assume that it has stopped.
  if (s.config().value.fencing != config::fencing_policy::off && !state.set.stops_before_proof)
    r.serves_for = serves_without_proof;
  if (sought.heard != instant{}) r.turns_from = sought.heard + state.timers.lost_if_suspected;
  r.first_by_name = std::ranges::min(ours) < std::ranges::min(sought.others);
  if (state.set.swaps_turns && sought.backdated) r.first_by_name = !r.first_by_name;
  if (state.set.fences_late) r.idles_for = std::chrono::seconds{20};
  r.retries_out_of_turn = state.set.retries_out_of_turn;
  remark_on(self, false,
            fmt::format("only half of the voters are reachable: checking the power state of {}{}",
                        r.targets.front().target.text, r.targets.size() > 1 ? " and the others" : ""),
            env::log_kind::even_split);
  // A stalled peer serves nothing, and an operator's request is carried out as it is.
  const bool keeps_turn = sought.unopposed || ordered || state.env->planted(env::plant::keep_first_turn);
  state.met_by_others = keeps_turn ? std::set<address::condition_id>{} : conditions_met_by(s, sought.others);
  carry_out(self, state.split.begin(now, std::move(r)));
  give_up_turn_if_unfit(self);
  spare_hosts(self);
}

void begin_round(fencing_actor* self) {
  const auto number = self->state.sought.round;
  if (self->state.sought.heard != instant{}) self->state.silent_since = self->state.sought.heard;
  self->request(self->state.set.ledger, state_patience, cluster::ask_state{})
      .then(
          [self, number](const cluster::state_is& told) {
            if (self->state.sought.round == number) seek_proofs(self, told);
          },
          [self, number](const caf::error&) {
            if (self->state.sought.round == number) begin_round(self);
          });
}

// A failure needs no handling: the next daemon then waits longer (split_duties::wait_out_other_half).
void write_last_contact(fencing_actor* self) {
  const auto& state = self->state;
  auto bytes = encode_last_contact({state.env->host.boot, state.sought.chosen, state.sought.heard});
  state.env->disk.submit({env::write_at{last_contact_file, 0, std::move(bytes)}}, [](const env::disk_result&) {});
}

void read_last_contact(fencing_actor* self) {
  auto reply = [here = caf::actor_cast<caf::actor_addr>(self), number = self->state.sought.round](env::disk_result r) {
    auto* answer = std::get_if<env::disk_answer>(&r);
    if (auto alive = caf::actor_cast<caf::actor>(here))
      caf::anon_send(alive, last_contact_read{number, answer != nullptr ? answer->results.at(0) : byte_buffer{}});
  };
  self->state.env->disk.submit({env::read_all{last_contact_file}}, reply);
}

} // namespace

void carry_out(fencing_actor* self, split_duties::outputs all) {
  for (auto& each : all) std::visit([self](auto& one) { do_for_half(self, one); }, each);
  self->state.split_alarm.set(self, self->state.split.next_deadline());
}

void on_split(fencing_actor* self, const consensus::even_split& s) {
  auto& state = self->state;
  state.sought = s;
  forget_old_words(self);
  for (const auto& node : std::exchange(state.sought.refuted, {})) {
    remark_on(self, true,
              fmt::format("{0} is not fenced: it still answers, although it was reported off. Check the plug of {0} "
                          "in its fence device",
                          node.text));
    state.split.refute(node);
    state.core->was_not_off(node);
  }
  if (s.round == 0 || state.first) return carry_out(self, state.split.begin(env::now_of(self), {}));
  if (s.heard == instant{}) return read_last_contact(self);
  write_last_contact(self);
  begin_round(self);
}

void on_last_contact(fencing_actor* self, const last_contact_read& read) {
  auto& sought = self->state.sought;
  if (read.round != sought.round) return;
  if (auto at = last_contact_in(read.file, self->state.env->host.boot, sought.chosen, env::now_of(self))) {
    sought.heard = *at;
    sought.backdated = true;
    sought.behind = true; // the previous daemon may have used its first turn
  }
  begin_round(self);
}

bool on_operators_word(fencing_actor* self, vouched_for word) {
  auto& state = self->state;
  if (state.sought.round == 0 || std::ranges::count(state.sought.others, word.target) == 0) return false;
  if (std::exchange(state.words_of, state.sought.round) != state.sought.round) state.core->forget_words();
  renew_words(self);
  state.split.vouched_for(word.target);
  if (auto due = state.split.next_deadline()) state.split_alarm.set(self, *due);
  carry_out(self, state.core->vouched(word.target, {word.boot, std::move(word.user), std::move(word.note)}));
  self->send(state.set.replica, consensus::off_for_sure{state.sought.round, word.target});
  return true;
}

void tell_of_split(fencing_actor* self, device_troubles& to) {
  const auto& state = self->state;
  for (const auto& [device, why] : state.split.failures()) to.why.emplace(device, why);
  to.waits = state.split.waits(env::now_of(self));
  to.unproved = state.split.unproved();
  if (state.sought.round == 0 || state.rested_in != state.sought.round) return;
  to.waits = {"fencing is suspended while the cluster is in maintenance"};
  to.unproved = state.sought.others;
}

void on_host_answer(fencing_actor* self, const node_name& node, instant at) {
  self->state.hosts.insert_or_assign(node, at);
  spare_hosts(self);
  self->state.split_alarm.set(self, self->state.split.next_deadline());
}

void on_failed_conditions(fencing_actor* self, const failed_conditions& failed) {
  self->state.failed_here = failed.ids;
  give_up_turn_if_unfit(self);
}

void on_split_alarm(fencing_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  forget_old_words(self);
  if (now < state.words_end) state.split_alarm.set(self, state.words_end);
  carry_out(self, state.split.tick(now));
}

} // namespace troupe::fencing
