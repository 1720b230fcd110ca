#include "actors/consensus/replica_actor.hpp"

#include "actors/consensus/older_daemons.hpp"
#include "actors/consensus/stall_text.hpp"
#include "messages/consensus_codec.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <iterator>

namespace troupe::consensus {

namespace {

constexpr duration rest = std::chrono::seconds{1};          // without a new record; an idle leader writes more often
constexpr std::size_t max_together = std::size_t{16} << 10; // bytes, from which on a request takes no more records

enum class step : std::uint8_t { listed, read, opened };

// Its own messages.
struct store_said {
  step at{};
  env::disk_result result;
};
struct disk_said { // the request that was under way
  env::disk_result result;
};

// True: it failed, and the node has to end. The mark lets the next start doubt the journal, whatever the cache shows
// then.
bool failed(replica_actor* self, const env::disk_result& result) {
  auto* failure = std::get_if<env::disk_failure>(&result);
  if (!failure) return false;
  auto& state = self->state;
  if (state.set.ignores_failed_sync) return false;
  state.env->log.write(env::log_level::error, "replica", "data disk error: " + failure->what);
  if (!failure->no_room) state.env->disk.submit(mark_doubtful(failure->what), [](const env::disk_result&) {});
  state.disk_lost = true;
  self->send(state.set.root, disk_failed{failure->what, failure->no_room});
  return true;
}

// --- effects ---

// Short, frequent, made good by the next one: better lost than late.
transport::route route_of(const message_body& body, std::size_t size) {
  bool small = size <= transport::max_datagram_payload;
  return small && is_periodic(body) ? transport::route::datagram : transport::route::stream;
}

void use_disk(replica_actor* self, env::disk_request request) {
  self->state.disk_busy = true;
  self->state.env->disk.submit(std::move(request), env::reply_as<disk_said>(self));
}

// All that waits, as far as one frame of the journal should grow.
void write_next(replica_actor* self) {
  auto& state = self->state;
  if (state.disk_busy || state.disk_lost || state.waiting.empty()) return;
  std::vector<journal_record> records;
  std::size_t bytes = 0;
  auto at = state.waiting.begin();
  for (; at != state.waiting.end() && bytes < max_together && (records.empty() || !at->apart); ++at) {
    for (auto& r : at->records) bytes += r.payload.size();
    std::move(at->records.begin(), at->records.end(), std::back_inserter(records));
    state.under_way.push_back(at->token);
  }
  state.waiting.erase(state.waiting.begin(), at);
  state.settle_at = env::now_of(self) + rest;
  auto request = state.writing->persist(records);
  if (!state.set.before_import.empty() && std::ranges::any_of(records, accepts_import))
    request.insert_range(request.begin(), std::exchange(state.set.before_import, {}));
  // No import can follow. One that was applied may still wait for the disk, though.
  if (state.level >= known_level && state.waiting.empty()) state.set.before_import.clear();
  use_disk(self, std::move(request));
}

void settle(replica_actor* self) {
  auto& state = self->state;
  if (!state.settle_at || state.disk_busy || state.disk_lost) return;
  state.settle_at.reset();
  use_disk(self, state.writing->settle());
}

void carry_out_one(replica_actor* self, persist& p) {
  self->state.waiting.push_back(std::move(p));
  write_next(self);
}
// Quick: a batch is compared by its address.
bool says_the_same(const message& a, const message& b) {
  if (a.sender != b.sender || a.progress != b.progress) return false;
  auto *tick_a = std::get_if<tick>(&a.body), *tick_b = std::get_if<tick>(&b.body);
  if (tick_a && tick_b) return *tick_a == *tick_b;
  auto *accept_a = std::get_if<accept>(&a.body), *accept_b = std::get_if<accept>(&b.body);
  return accept_a && accept_b && accept_a->number == accept_b->number && accept_a->slot == accept_b->slot &&
         accept_a->chosen == accept_b->chosen && accept_a->value == accept_b->value;
}
byte_buffer encode_compactly(replica_actor* self, const message& said, const tick& full) {
  auto& state = self->state;
  const auto turn = static_cast<std::uint64_t>(env::now_of(self).time_since_epoch() / state.core->limits().tick);
  auto with_ages = [&](std::size_t ages) {
    return state.guard->encode({said.sender, state.roster.compact(full, ages, turn), said.progress});
  };
  auto payload = with_ages(max_compact_ages);
  return payload.size() <= transport::max_datagram_payload ? payload : with_ages(0);
}
void post_what_was_said(replica_actor* self) {
  auto& state = self->state;
  if (!state.said) return;
  auto payload = state.guard->encode(state.said->what);
  const auto& body = state.said->what.body;
  const auto* full = std::get_if<tick>(&body);
  // A large heartbeat means that many nodes are offline. Queued for each of them, heartbeats would fill the memory.
  const bool large = payload.size() > transport::max_datagram_payload && (full || std::holds_alternative<ack>(body));
  if (large && full) payload = encode_compactly(self, state.said->what, *full);
  // So would the log for many learners that were switched off. They ask for what they have missed.
  const bool feeds_crowd = std::holds_alternative<learned>(body) && state.roster.size() > state.core->limits().crowd;
  auto by = route_of(body, payload.size());
  state.said.reset();
  self->send(state.set.links,
             links::post_to_all{std::exchange(state.said_to, {}), by, transport::message_kind::consensus,
                                std::move(payload), large || feeds_crowd});
}
void carry_out_one(replica_actor* self, send& s) {
  auto& state = self->state;
  if (!state.guard->may_send_to(s.to)) return;
  if (auto* a = std::get_if<ack>(&s.what.body)) a->calendar = state.env->calendar.now();
  if (state.said && !says_the_same(state.said->what, s.what)) post_what_was_said(self);
  state.said_to.push_back(s.to);
  if (!state.said) state.said = std::move(s);
}
void carry_out_one(replica_actor* self, apply& a) {
  auto& state = self->state;
  self->send(state.owner_of_state, chosen_slot{a.slot, a.value, state.core->newest_known(), state.writing->segment_of(a.slot)});
}
void carry_out_one(replica_actor* self, install_snapshot& i) {
  self->send(self->state.owner_of_state, replace_state{i.slot, i.state, self->state.core->newest_known()});
}
void carry_out_one(replica_actor* self, want_snapshot&) {
  self->send(self->state.owner_of_state, take_snapshot{});
}
void tell_leadership(replica_actor* self) {
  auto& state = self->state;
  self->send(state.owner_of_state, leadership{state.core->may_propose(), state.core->leader(), state.core->via(),
                                              state.quorum.last_contact()});
}
void carry_out_one(replica_actor* self, leading&) {
  tell_leadership(self);
}
void carry_out_one(replica_actor* self, stepped_down&) {
  tell_leadership(self);
}
void carry_out_one(replica_actor* self, leader_known&) {
  tell_leadership(self);
}
void carry_out_one(replica_actor* self, vouched_for& v) {
  auto& state = self->state;
  state.vouched = std::move(v.members);
  for (auto& w : state.vouch_watchers) self->send(w, vouched_are{state.vouched});
}

bool seeks_proof(const replica_actor_state& state) {
  return state.split.round != 0 && state.no_proof_in != state.split.round;
}

void carry_out_one(replica_actor* self, even_split& s) {
  auto& state = self->state;
  if (state.split.round != 0) state.search_ended = env::now_of(self);
  state.split = std::move(s);
  if (state.split_watcher) self->send(state.split_watcher, split_is{state.split});
}
void carry_out_one(replica_actor* self, half_elects& h) {
  self->send(self->state.owner_of_state, std::move(h));
}

void carry_out_one(replica_actor* self, candidates& c) {
  auto& state = self->state;
  state.candidates_known = std::move(c.who);
  if (state.candidates_watcher) self->send(state.candidates_watcher, candidates_are{state.candidates_known});
}

// A learner has promised nothing, so it may go on as if its disk had failed. What the journal has stays true.
void stop_writing_if_light(replica_actor* self) {
  auto& state = self->state;
  if (!state.keeps_no_log || state.disk_lost || state.core->status().now != role::learner) return;
  state.disk_lost = true;
  state.under_way.clear();
  state.waiting.clear();
  state.core->lose_journal(journal_id{state.env->entropy.number() | 1}, env::now_of(self), state.effects);
}

bool is_pending(const replica_actor_state& state, sync_token token) {
  return state.under_way.empty() ? !state.waiting.empty() && state.waiting.front().token <= token
                                 : state.under_way.front() <= token;
}

void tell_if_written_down(replica_actor* self) {
  auto& state = self->state;
  while (!state.disk_lost && !state.syncs.empty() && !is_pending(state, state.syncs.front().first)) {
    state.syncs.front().second.deliver(written_down{});
    state.syncs.erase(state.syncs.begin());
  }
  if (!state.last_write) return;
  auto& [token, who] = *state.last_write;
  if (is_pending(state, token) && !state.disk_lost) return;
  who.deliver(written_down{});
  state.last_write.reset();
}

void log_new_stalls(replica_actor* self) {
  auto& state = self->state;
  auto before = std::exchange(state.stalled, state.core->stalled(env::now_of(self)));
  for (const auto& s : state.stalled)
    if (std::ranges::count(before, s) == 0)
      state.env->log.write(env::log_level::warning, "replica",
                           fmt::format("{} is stalled: {}", s.node.text, stall_text(s.cause)));
}

void report_quorum(replica_actor* self) {
  auto& state = self->state;
  auto change = state.quorum.check(*state.core, env::now_of(self));
  if (auto resumed = state.quorum.take_resumption()) self->send(state.owner_of_state, *resumed);
  if (!change) return;
  auto loss_severity = change->at_start ? env::log_level::warning : env::log_level::error;
  state.env->log.signal({change->quorate ? env::log_kind::quorum_gained : env::log_kind::quorum_lost},
                        change->quorate ? env::log_level::info : loss_severity, "cluster", text_of(*change));
  self->send(state.owner_of_state, *change);
  if (state.quorum_watcher) self->send(state.quorum_watcher, std::move(*change));
}

// Everything that one input led to, and the alarm for the next.
void carry_out(replica_actor* self) {
  auto& state = self->state;
  auto now = std::exchange(state.effects, {});
  for (auto& e : now) std::visit([self](auto& one) { carry_out_one(self, one); }, e);
  stop_writing_if_light(self);
  for (auto& e : std::exchange(state.effects, {})) std::visit([self](auto& one) { carry_out_one(self, one); }, e);
  post_what_was_said(self);
  tell_if_written_down(self);
  report_quorum(self);
  auto next = std::min(state.guard->step(), state.core->next_deadline());
  if (state.settle_at && !state.disk_busy && !state.disk_lost) next = std::min(next, *state.settle_at);
  state.alarm.move(self, next);
}

void on_disk(replica_actor* self, const disk_said& said) {
  auto& state = self->state;
  state.disk_busy = false;
  if (failed(self, said.result)) {
    state.under_way.clear();
    state.waiting.clear();
    state.core->lose_journal(journal_id{state.env->entropy.number() | 1}, env::now_of(self), state.effects);
    return carry_out(self);
  }
  for (auto token : std::exchange(state.under_way, {})) state.core->durable(token, env::now_of(self), state.effects);
  carry_out(self);
  write_next(self);
}

void receive(replica_actor* self, const links::delivered& d) {
  auto& state = self->state;
  if (state.guard->defers(d)) return;
  auto incoming = decode_from_peer(d.payload);
  if (!incoming) {
    state.env->log.write(env::log_level::warning, "replica",
                         fmt::format("rejected a message from {}: {}", d.from.text, incoming.error().text));
    return;
  }
  if (!state.restricted.admit(d.from, state.core->log().voters().voters, *incoming)) return;
  if (auto* heartbeat = std::get_if<message>(&incoming->body);
      heartbeat && std::holds_alternative<tick>(heartbeat->body))
    state.roster.expand(std::get<tick>(heartbeat->body), d.from, state.set.owner.node);
  const auto* read = state.guard->admit(d.from, *incoming);
  if (read == nullptr || withholds_vote(state.core->log(), state.applied, state.level, d.head.level, read->body))
    return carry_out(self);
  if (auto* a = std::get_if<ack>(&read->body); a && a->calendar)
    state.calendars.heard(d.from, *a->calendar, env::now_of(self));
  state.quorum.heard(*state.core, d.from, read->sender, env::now_of(self));
  if (state.set.serves_anybody || state.readers.admit(d.from, *read, state.core->log().chosen()))
    state.core->receive(d.from, *read, env::now_of(self), state.effects);
  if (std::holds_alternative<tick>(read->body)) log_new_stalls(self);
  carry_out(self);
}

void serve_readers(replica_actor* self, const applied_up_to& progress) {
  auto& state = self->state;
  state.readers.applied(progress.slot);
  if (progress.history && progress.history->configuration)
    state.readers.set_members(progress.history->configuration->nodes);
  const auto ready = state.readers.take_ready(state.core->log().chosen());
  for (const auto& [from, question] : ready) state.core->receive(from, question, env::now_of(self), state.effects);
  if (!ready.empty()) carry_out(self);
}

void after_applying(replica_actor* self) {
  for (const auto& d : self->state.guard->take_deferred()) receive(self, d);
  if (auto next = self->state.guard->step(); next != instant::max()) self->state.alarm.set(self, next);
}

void restrict_if_needed(replica_actor* self) {
  auto& s = self->state;
  if (s.core->set_restricted(s.is_held || s.restricted.names.contains(s.set.owner.node), env::now_of(self), s.effects))
    carry_out(self);
}

caf::behavior running(replica_actor* self) {
  auto& state = self->state;
  auto now = [self] { return env::now_of(self); };
  state.core->start(now(), state.effects);
  carry_out(self);
  return {
      [=](const links::delivered& d) { receive(self, d); },
      [=](const links::stream_lost& s) {
        self->state.core->stream_lost(s.peer, now(), self->state.effects);
        carry_out(self);
      },
      [=](env::wake w) {
        auto& s = self->state;
        if (!s.alarm.rang(w)) return;
        if (s.settle_at && now() >= *s.settle_at) settle(self);
        s.core->time_reached(now(), s.effects);
        log_new_stalls(self);
        carry_out(self);
      },
      [=](const disk_said& said) { on_disk(self, said); },
      [=](propose& p) {
        auto taken = self->state.core->propose(std::move(p.value), now(), self->state.effects);
        carry_out(self);
        proposal_answer answer;
        if (auto* no = std::get_if<refused>(&taken)) answer.why = *no;
        self->send(self->state.owner_of_state, answer);
      },
      [=](elect_half& e) {
        self->state.core->propose(std::move(e.value), now(), self->state.effects);
        carry_out(self);
      },
      [=](stands s) {
        self->state.core->stands(s.does, now(), self->state.effects);
        carry_out(self);
      },
      [=](const off_for_sure& o) {
        auto& s = self->state;
        s.core->proved_dead(o.round, o.who, now(), s.effects);
        carry_out(self);
      },
      [=](no_proof n) {
        self->state.core->fencing_failed(n.round);
        self->state.failed_in = n.round;
        if (n.keeps_serving) return;
        self->state.no_proof_in = n.round;
        self->state.search_ended.reset();
      },
      [=](const fence_without_leader& f) {
        bool taken = self->state.core->request_fencing(f.target, now(), self->state.effects);
        carry_out(self);
        return taken;
      },
      [=](const applied_up_to& a) {
        self->state.applied = a.slot;
        self->state.level = a.level;
        self->state.core->peers_sync_before_off(has(a.level, feature::full_turns));
        self->state.core->seek_snapshot(a.is_provisional);
        self->state.core->applied(a.slot);
        self->state.guard->applied(a);
        serve_readers(self, a);
        after_applying(self);
      },
      [=](replay_halted) { self->state.guard->halted(), after_applying(self); },
      [=](const peer_is_off& o) { self->state.guard->is_off(o.peer), carry_out(self); },
      [=](const snapshot_taken& s) {
        if (const auto most = self->state.core->limits().max_snapshot_bytes; s.state->size() > most)
          self->state.env->log.write(
              env::log_level::error, "replica",
              fmt::format("No snapshot was written: the state has {} bytes, and the limit is {}. "
                          "Remove resources, nodes or attributes before the journal is full.",
                          s.state->size(), most));
        self->state.core->snapshot_made(s.slot, s.state, now(), self->state.effects);
        carry_out(self);
      },
      [=](members_are& m) {
        self->state.roster = tick_roster(m.members);
        self->state.core->set_members(std::move(m.members));
        self->state.core->others_lead(m.others_lead);
        self->state.keeps_no_log = m.keeps_no_log;
        self->state.restricted = std::move(m.restricted);
        restrict_if_needed(self);
      },
      [=](hold_campaign h) {
        self->state.is_held = h.held;
        restrict_if_needed(self);
      },
      [=](const timers_are& t) {
        self->state.core->retime(t.timers);
        carry_out(self);
      },
      [=](const detector_says& d) {
        self->state.core->opinion(d.node, d.suspected, now(), self->state.effects);
        carry_out(self);
      },
      [=](watch_vouched& w) {
        self->send(w.who, vouched_are{self->state.vouched});
        self->monitor(w.who);
        self->state.vouch_watchers.push_back(std::move(w.who));
      },
      [=](watch_split& w) {
        self->send(w.who, split_is{self->state.split});
        self->monitor(w.who);
        self->state.guard->fencing_is(w.who);
        self->state.split_watcher = std::move(w.who);
      },
      [=](watch_quorum& w) {
        if (const auto& loss = self->state.quorum.loss()) self->send(w.who, *loss);
        self->state.quorum_watcher = std::move(w.who);
      },
      [=](watch_candidates& w) {
        self->send(w.who, candidates_are{self->state.candidates_known});
        self->monitor(w.who);
        self->state.candidates_watcher = std::move(w.who);
      },
      [=](write_down) {
        auto& s = self->state;
        s.last_write.emplace(s.core->write_progress(s.effects), self->make_response_promise());
        carry_out(self);
      },
      [=](sync_journal) {
        auto& s = self->state;
        s.syncs.emplace_back(s.core->test_disk(now(), s.effects), self->make_response_promise());
        carry_out(self);
      },
      [=](ask_contacts) {
        auto& s = self->state;
        return contact_list{s.core->status().chosen, s.core->leader_heard(now()), s.core->leader_contact(),
                            seeks_proof(s), s.search_ended, s.core->quorum_blocked(now()), s.core->stalled(now()),
                            s.listening_since, s.core->unproven_voters(), seeks_proof(s) && s.failed_in != s.split.round,
                            s.core->unproven_since(), s.split.round != 0 || s.core->is_one_of_two_voters(),
                            s.quorum.time_with_quorum()};
      },
      [=](ask_calendars) {
        auto& s = self->state;
        calendar_list told{now(), s.calendars.at(now())};
        told.shown.push_back({s.set.owner.node, s.env->calendar.now()});
        return told;
      },
      [=](ask_status) {
        auto told = self->state.core->status();
        if (self->state.core->leader_lost(now())) told.leader = {};
        return told;
      },
  };
}

// --- opening ---

void on_listed(replica_actor* self, const env::disk_answer& answer) {
  auto& state = self->state;
  std::string name;
  for (auto b : answer.results.at(0)) {
    auto c = static_cast<char>(b);
    if (c != '\n') {
      name.push_back(c);
      continue;
    }
    state.names.push_back(std::exchange(name, {}));
  }
  if (!name.empty()) state.names.push_back(name);
  self->state.env->disk.submit(store::read(state.names), env::reply_as<store_said>(self, step::read));
}

void on_read(replica_actor* self, env::disk_answer& answer) {
  auto& state = self->state;
  auto asked = store::read(state.names);
  for (std::size_t i = 0; i < asked.size(); ++i)
    state.files[std::get<env::read_all>(asked[i]).file] = std::move(answer.results.at(i));
  auto opened = store::open(state.set.owner, state.names, state.files, state.set.fresh, state.set.segment_size);
  state.names.clear();
  state.files.clear();
  if (!opened.told.empty())
    state.env->log.signal({opened.discarded ? env::log_kind::journal_discarded : env::log_kind::none},
                          env::log_level::warning, "replica", opened.told);
  state.writing = std::make_unique<store>(std::move(opened.writing));
  auto journal = opened.start.journal;
  state.core = std::make_unique<replica>(
      state.set.owner.node, journal, make_configuration(state.set.voters), state.set.limits, std::move(opened.start),
      random_source{state.env->entropy.number()}, env::now_of(self), state.set.planted);
  state.core->trace_to(state.trace);
  state.guard = std::make_unique<fork_guard>(self, *state.env, *state.core,
                                             fork_guard::settings{state.set.owner.node, state.set.links, state.set.root,
                                                                  state.set.skips_boot_wait, state.set.merges_forks});
  if (!state.set.consumes.empty()) {
    opened.request.push_back(env::remove_file{state.set.consumes});
    opened.request.push_back(env::sync_folder{});
  }
  self->state.env->disk.submit(std::move(opened.request), env::reply_as<store_said>(self, step::opened));
}

void on_store(replica_actor* self, store_said& said) {
  if (failed(self, said.result)) return self->quit(caf::exit_reason::user_shutdown);
  auto& answer = std::get<env::disk_answer>(said.result);
  switch (said.at) {
  case step::listed: return on_listed(self, answer);
  case step::read: return on_read(self, answer);
  case step::opened:
    TROUPE_ASSERT(self->state.owner_of_state, "the replica is told whose state it is before anything else");
    self->set_default_handler(caf::print_and_drop);
    self->become(running(self));
  }
}

} // namespace

caf::behavior replica_of_log(replica_actor* self, env::environment* env, const watching::directory_ptr& directory,
                             replica_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/replica", "replica");
  state.env = env;
  state.trace = directory->decisions(watching::area::consensus);
  state.set = std::move(set);
  state.listening_since = env::now_of(self);
  self->send(state.set.links, links::subscribe{transport::message_kind::consensus, caf::actor_cast<caf::actor>(self)});
  self->send(state.set.links, links::watch_streams{caf::actor_cast<caf::actor>(self)});
  self->set_default_handler(caf::skip);
  self->set_down_handler([self](const caf::down_msg& down) {
    std::erase_if(self->state.vouch_watchers, [&](auto& w) { return w.address() == down.source; });
    if (self->state.candidates_watcher == down.source) self->state.candidates_watcher = nullptr;
  });
  self->set_exit_handler([self](const caf::exit_msg& e) {
    settle(self); // the disk carries it out before it ends
    self->quit(e.reason);
  });
  self->state.env->disk.submit(store::list(), env::reply_as<store_said>(self, step::listed));
  return {[=](store_said& said) { on_store(self, said); },
          [=](state_is_with& owner) { self->state.owner_of_state = owner.actor; }};
}

} // namespace troupe::consensus
