// The ledger on the leader: commands of the whole cluster into batches, and what time makes due.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/outages/outage_book.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "actors/history/describe.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cluster::ledger_parts {

static constexpr std::size_t max_early = std::size_t{4} << 20; // bytes that came before we lead

void propose_next(ledger_actor* self) {
  auto& state = self->state;
  if (!state.leads && !state.dates.leads_then && !state.import.leads_then) return;
  auto value = state.to_log->next();
  if (!value) return;
  self->send(state.set.replica, consensus::propose{std::move(value)});
}

static bool counts_cluster_time(const ledger_state& state) {
  return !state.set.trusts_calendar;
}

stamp time_now(ledger_actor* self) {
  auto& state = self->state;
  return counts_cluster_time(state) ? state.time.at(env::now_of(self)) : state.env->calendar.now();
}

void note_time(ledger_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  const auto before = state.time.at(now);
  state.time.saw(state.content.now(), now, state.leads && counts_cluster_time(state));
  // An earlier leader may already have logged a part of the time for which cluster time stood still.
  const auto skipped = span(state.content.now(), outage_rules::steady_time(state.content, state.content.now()));
  const auto logged = skipped - std::exchange(state.skipped_time, skipped);
  const bool is_own = state.leads || state.dates.leads_then;
  state.gap.note_clock_set_back(span(state.time.at(now), before) - (is_own ? stamp::duration{} : logged), now);
}

// Whatever else lies in the mailbox comes before the flush, and into the same batch.
bool add_to_batch(ledger_actor* self, command::command c) {
  auto& state = self->state;
  // The sender may have applied a raise of the level before this node. It will send the command again.
  if (!command::can_encode(c.what, state.content.constitution().level)) return false;
  if (!may_propose(self, c) || !state.to_log->wants(c.from.client, c.from.sequence)) return false;
  command::drop_newer_fields(c.what, state.content.constitution().level);
  auto now = time_now(self);
  if (counts_cluster_time(state)) dates_to_cluster_time(c, state.env->calendar.now(), now);
  c.from.patience = {};
  c.from.read_to = {};
  c.from.at = now;
  c.from.level = state.content.constitution().level;
  auto* election = std::get_if<command::voters_elected>(&c.what);
  state.to_log->add(command::encode(c), election ? election->voters : std::vector<voter>{});
  if (!std::exchange(state.flush_sent, true)) self->send(self, flush_batch{});
  return true;
}

void on_answer(ledger_actor* self, const consensus::proposal_answer& answer) {
  auto& state = self->state;
  if (!answer.why) {
    state.to_log->taken();
  } else if (*answer.why == consensus::refused::queue_full) {
    state.to_log->no_room();
  } else {
    if (*answer.why == consensus::refused::too_large) say(self, env::log_level::error, "a batch was too large");
    state.to_log->failed();
    state.tick_proposed = false;
    state.wanted.proof_lost();
  }
  propose_next(self);
}

void propose_what_is_due(ledger_actor* self) {
  auto& state = self->state;
  if (!state.leads) return;
  auto due = due_of_content(self);
  if (!due || *due > time_now(self) || state.tick_proposed) return;
  command::command c;
  c.from.why = reason::deadline_due;
  c.from.by.node = state.set.self;
  c.what = command::tick{};
  state.tick_proposed = add_to_batch(self, std::move(c));
}

// While proposals wait for the replica, its answer or an applied slot is what wakes us.
std::optional<instant> leader_deadline(ledger_actor* self) {
  auto& state = self->state;
  if (!state.leads || !state.to_log->empty()) return std::nullopt;
  auto due = due_of_content(self);
  if (!due || state.tick_proposed) return std::nullopt;
  auto now = env::now_of(self);
  if (counts_cluster_time(state)) return now + state.time.until(*due, now);
  return now + span_within(state.env->calendar.now(), *due, {}, cluster_clock::longest_wait);
}

void on_flush(ledger_actor* self) {
  self->state.flush_sent = false;
  propose_next(self);
}

// The path between a node and the leader is cut, and we hear both. Only what an author brings himself: nothing goes round.
static void pass_on(ledger_actor* self, const links::delivered& d) {
  auto& state = self->state;
  bool hears_it = !state.leader.empty() && state.via == state.leader && d.from != state.leader;
  if (!hears_it) return;
  auto whole = state.brought.add(d.from, d.payload);
  if (!whole || !*whole) return;
  if (auto read = command::decode(**whole); read && read->from.by.node == d.from) take_to(self, state.leader, **whole);
}

// Who votes may lead, and could propose whatever he wants: nothing is given away by letting him bring what others say.
static bool may_speak_for_others(const state& s, const node_name& node) {
  auto& voters = s.constitution().voters;
  return std::ranges::find(voters, node, &voter::node) != voters.end();
}

// From another node: only the leader can do something with it, any other lets its sender find out. The others know who
// will lead a little earlier than that one may propose, and bring at once what is in flight: it is kept so long, or they
// would wait for their next try, which is not soon.
void forwarded(ledger_actor* self, const links::delivered& d) {
  auto& state = self->state;
  if (config::find_node(state.content.config().value, d.from) == nullptr) return; // a seed that is no member
  if (!state.leads) {
    if (state.leader != state.set.self) return pass_on(self, d);
    if (state.early_bytes > max_early) return;
    state.early_bytes += d.payload.size();
    state.early.push_back(d);
    return;
  }
  auto refuse = [&](const std::string& why) {
    say(self, env::log_level::warning, fmt::format("rejected a request from {}: {}", d.from.text, why));
  };
  auto whole = state.brought.add(d.from, d.payload);
  if (!whole) return refuse(whole.error().text);
  if (!*whole) return;
  auto read = command::decode(**whole);
  if (!read) return refuse(read.error().text);
  // A node speaks for itself and for the operators at its console, for nobody else.
  if (read->from.by.node != d.from && !may_speak_for_others(state.content, d.from))
    return refuse("it names another node as its sender");
  if (std::holds_alternative<command::voters_elected>(read->what)) return refuse("only the leader may change the voters");
  if (config::is_restricted(state.content.config().value, read->from.by.node)) {
    if (!owns_client_id(read->from.by.node, read->from.client)) return refuse("it uses the client id of another node");
    if (!only_concerns_author(state.content, *read))
      read->what = command::denied{console::cut(history::describe(read->what), command::max_note)};
  }
  add_to_batch(self, std::move(*read));
}

static void take_early(ledger_actor* self) {
  auto& state = self->state;
  if (!state.leads && state.leader == state.set.self) return; // not yet
  state.early_bytes = 0;
  for (auto& d : std::exchange(state.early, {}))
    if (state.leads) forwarded(self, d);
}

// No batch of ours: all that this half of the voters may decide is that it is all of them from now on.
void elect_half(ledger_actor* self, consensus::half_elects h) {
  auto& state = self->state;
  if (!state.halted.empty()) return;
  say(self, env::log_level::warning, "continuing with half of the voters: the other half is fenced");
  command::command c;
  c.from.why = reason::node_silent;
  c.from.by.node = state.set.self;
  c.from.at = time_now(self);
  c.from.level = state.content.constitution().level;
  c.what = command::voters_elected{h.voters};
  consensus::batch value{{command::encode(c)}, std::move(h.voters)};
  self->send(state.set.replica, consensus::elect_half{std::make_shared<const consensus::batch>(std::move(value))});
}

static void log_leader(ledger_actor* self, const consensus::leadership& l) {
  auto level = env::log_level::info;
  if (l.ours) return say(self, level, "this node is the leader", env::log_kind::became_leader);
  if (l.leader.empty()) return say(self, level, "no leader: waiting for an election", env::log_kind::leader_unknown);
  say(self, level, l.leader.text + " was elected leader", env::log_kind::leader_known);
}

// Before any other command, because outages are dated by it.
static void log_quorum_gap(ledger_actor* self) {
  auto& state = self->state;
  if (state.content.all<availability_key>().empty()) return; // no resource has served yet
  command::command c;
  c.from.why = reason::result;
  c.from.by.node = state.set.self;
  c.what = quorum_gap_of(self);
  add_to_batch(self, std::move(c));
}

void change_leader(ledger_actor* self, const consensus::leadership& l) {
  auto& state = self->state;
  if (l.ours != state.leads || l.leader != state.leader) log_leader(self, l);
  // The winner of an even split is elected long before it has quorum.
  const bool has_quorum = l.leader == state.set.self ? l.ours : !l.leader.empty();
  if (l.leader != state.leader || !has_quorum) state.gap.lost(l.last_contact, env::now_of(self), state.env->calendar.now());
  if (has_quorum) state.gap.regained(env::now_of(self));
  state.leader = l.leader;
  if (!l.ours || !state.leads) {
    state.to_log->forget();
    state.brought.forget();
    state.tick_proposed = false;
    forget_wishes(self);
  }
  if (!std::exchange(state.leads, l.ours) && l.ours) log_quorum_gap(self);
  // A leader that has not yet what was chosen before it cannot judge a command; our own wait here until it can.
  state.desk->leader_is(l.leader == state.set.self && !l.ours ? node_name{} : l.leader);
  if (std::exchange(state.via, l.via) != l.via) state.desk->stream_lost(l.leader); // what went the other way may be lost
  take_early(self);
  self->send(state.set.root, leader_is{l.leader, l.ours});
  for (auto& w : state.watchers) self->send(w.asked.who, leader_is{l.leader, l.ours});
}

} // namespace troupe::cluster::ledger_parts
