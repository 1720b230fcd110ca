#include "actors/cluster/ledger/ledger.hpp"

#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/cluster/large.hpp"
#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/ledger/log_history.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/ledger/status_view.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "actors/history/messages.hpp"
#include "actors/threads/offload.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster {

namespace ledger_parts {

void answer(ledger_actor* self, client_id client, std::uint64_t sequence, const outcome& what, bool unchanged) {
  auto& state = self->state;
  auto number = state.desk->answered(client, sequence);
  if (!number) return;
  if (state.copying == number) {
    state.copying.reset();
    if (what.refused == refusal::none || what.refused == refusal::stale_if) state.secrets->recheck();
  }
  auto promise = state.waiting.extract(*number);
  if (!promise.empty()) promise.mapped().deliver(told_outcome{what, unchanged});
}

void take_to(ledger_actor* self, const node_name& to, const byte_buffer& encoded) {
  auto& state = self->state;
  for (auto& part : command::cut(encoded, state.to_log->longest()))
    self->send(state.set.links,
               links::post{to, transport::route::stream, transport::message_kind::cluster, std::move(part)});
}

static void deliver_due(ledger_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  for (auto& d : state.desk->due(now)) {
    d.what.from.at += std::chrono::floor<stamp::duration>(now.time_since_epoch());
    if (d.what.from.at == stamp{}) d.what.from.at += stamp::duration{1}; // that would say nothing
    if (d.what.from.by.user) d.what.from.read_to = state.content.index();
    d.what.from.level = state.content.constitution().level;
    add_last_contact(self, d.what.what);
    command::drop_newer_fields(d.what.what, d.what.from.level);
    if (d.to == state.set.self) {
      if (state.leads) add_to_batch(self, std::move(d.what));
    } else {
      take_to(self, goes_by_relay(state) ? state.via : d.to, command::encode(d.what));
    }
  }
}

static client_id fresh_client(ledger_actor* self) {
  return client_id_of(self->state.set.self, self->state.env->entropy.number());
}

static void copy_secrets(ledger_actor* self) {
  auto& state = self->state;
  if (state.copying || state.leader.empty() || state.slot < state.newest || !state.halted.empty()) return;
  if (is_importing(state)) return;
  auto copies = state.secrets->next(state.content);
  if (!copies) return;
  command::provenance from{.why = reason::configuration_changed, .by = {state.set.self}};
  state.copying = state.desk->submit("secrets", {std::move(from), std::move(*copies)}, fresh_client(self), {});
  if (!state.copying) state.secrets->recheck();
}

void with_content(ledger_actor* self, bool is_long, std::function<void()> work, std::function<void()> then) {
  TROUPE_ASSERT(!self->state.is_offloaded, "the ledger offloads one step at a time");
  if (!is_long) return work(), then();
  self->state.is_offloaded = true;
  threads::offload(self, std::move(work), [self, then = std::move(then)] {
    self->state.is_offloaded = false;
    then();
    go_on(self);
  });
}

void go_on(ledger_actor* self) {
  auto& state = self->state;
  if (state.is_offloaded) return; // it is called again when the step has ended
  state.alarm.set(self, watch_import(self));
  state.alarm.set(self, watch_calendars(self));
  state.alarm.set(self, keep_mark(self));
  void_orders(self, state.desk->expire(env::now_of(self), name_when_lapsed));
  propose_what_is_due(self);
  copy_secrets(self);
  deliver_due(self);
  propose_proof(self);
  state.alarm.set(self, state.desk->next_deadline());
  state.alarm.set(self, leader_deadline(self));
}

static std::string encoding_fault(const command::command& c, std::uint32_t level) {
  if (auto why = command::carriage_fault(command::encode(c)); !why.empty()) return why;
  if (command::can_encode(c.what, level)) return {};
  return "cluster level " + std::to_string(level) +
         " cannot store this change. Upgrade all nodes, then run `troupe raise-level`";
}

struct submission {
  submit asked;
  caf::response_promise promise;
  std::optional<instant> until;
  std::string fault{}; // why the command cannot be logged
};

// The size limit applies to the whole configuration, which must still fit in one answer to a client.
static void prepare_for_log(const state& content, submission& s) {
  auto& c = s.asked.what;
  s.fault = why_not_yet(content, c.what);
  if (s.fault.empty()) s.fault = encoding_fault(c, content.constitution().level);
  if (s.fault.empty()) compress_change(content, c.what);
}

static void bring_to_desk(ledger_actor* self, submission& s) {
  auto& state = self->state;
  if (!s.fault.empty()) return s.promise.deliver(caf::make_error(caf::sec::runtime_error, s.fault));
  auto number = state.desk->submit(s.asked.lane, std::move(s.asked.what), fresh_client(self), s.until);
  if (number) state.waiting.emplace(*number, std::move(s.promise));
  else s.promise.deliver(caf::make_error(caf::sec::runtime_error, "too many requests are queued. Try again later."));
}

static void take_in(ledger_actor* self, submit& s, caf::response_promise promise) {
  auto& state = self->state;
  // What our calendar shows now, less our monotonic clock: whenever the command leaves, that is added again. So its dates
  // mean what they meant when it was said, whatever becomes of our calendar until there is a leader.
  s.what.from.at = state.env->calendar.now() -
                   std::chrono::floor<stamp::duration>(env::now_of(self).time_since_epoch());
  std::optional<instant> until;
  if (s.patience) until = env::now_of(self) + *s.patience;
  const auto* change = std::get_if<command::config_set>(&s.what.what);
  const bool is_long = change != nullptr && (is_large(change->configuration) || is_large(state.content.config().value));
  const auto taken = std::make_shared<submission>(submission{std::move(s), std::move(promise), until});
  with_content(
      self, is_long, [self, taken] { prepare_for_log(self->state.content, *taken); },
      [self, taken] { bring_to_desk(self, *taken); });
}

} // namespace ledger_parts

using namespace ledger_parts;

caf::behavior ledger(ledger_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     ledger_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/ledger", "ledger");
  state.env = env;
  state.content = std::move(set.first);
  const auto today = env->calendar.now();
  state.gap = contact_gap(env->disk.last_written() != stamp{} ? env->disk.last_written() : today, env::now_of(self), today);
  read_mark(self);
  note_time(self);
  state.desk = std::make_unique<front_desk>(conf::timers_of(set.formed.configuration).forward_retry);
  state.to_log = std::make_unique<proposer>(set.batch_bytes);
  state.secrets.emplace(set.self, conf::identity(set.identity_seed));
  state.set = std::move(set);
  if (state.set.old_data) begin_import(self);
  self->send(state.set.links, links::subscribe{transport::message_kind::cluster, caf::actor_cast<caf::actor>(self)});
  self->send(state.set.links, links::watch_streams{caf::actor_cast<caf::actor>(self)});
  self->set_down_handler([self](const caf::down_msg& down) {
    std::erase_if(self->state.watchers, [&](auto& w) { return w.asked.who.address() == down.source; });
  });
  if (const auto* told = recovery_of(state.content); told != nullptr && state.set.history)
    self->send(state.set.history, history::note_recovery{told->version, state.set.formed.at, recovery_text(told->value)});
  self->send(state.set.replica, progress_of(state, whole_history(state.content)));
  tell_root(self, true);

  auto then = [self] { go_on(self); };
  return {
      [=](const consensus::chosen_slot& c) { apply_slot(self, c), then(); },
      [=](const consensus::replace_state& r) { replace(self, r), then(); },
      [=](const consensus::leadership& l) { take_leadership(self, l), then(); },
      [=](const consensus::quorum_change& q) { follow_quorum(self, q), then(); },
      [=](const consensus::contact_resumed& c) {
        self->state.gap.interrupted(c.silent_from, env::now_of(self), self->state.env->calendar.now());
        then();
      },
      [=](consensus::half_elects& h) { elect_half(self, std::move(h)); },
      [=](const mark_answered& a) { on_mark(self, a), then(); },
      [=](consensus::take_snapshot) { hand_in_snapshot(self); },
      [=](const consensus::proposal_answer& a) { on_answer(self, a), then(); },
      [=](submit& s) -> caf::result<told_outcome> {
        auto promise = self->make_response_promise();
        take_in(self, s, promise);
        then();
        return caf::delegated<told_outcome>{};
      },
      [=](const close_lane& c) {
        void_orders(self, self->state.desk->close(c.lane, name_when_lapsed));
        then();
      },
      [=](const read_state& r) -> caf::result<state_read> {
        try {
          return state_read{r.read(self->state.content, time_now(self)), self->state.halted};
        } catch (const std::logic_error& e) { // a bug in a query must not restart the ledger
          return caf::make_error(caf::sec::runtime_error, std::string("internal error: ") + e.what());
        }
      },
      [=](ask_configurations) {
        return configurations_are{configurations_of(self->state.content)};
      },
      [=](ask_state) {
        return state_is{copy_of_content(self), self->state.halted, false, time_now(self)};
      },
      [=](watch_state& w) {
        self->monitor(w.who);
        show(self, self->state.watchers.emplace_back(watcher{std::move(w)}));
      },
      [=](propose_now& p) {
        if (!self->state.leads) return;
        not_proposed left;
        for (auto& c : p.commands) {
          auto sequence = c.from.sequence;
          if (!add_to_batch(self, std::move(c))) left.sequences.push_back(sequence);
        }
        auto asker = caf::actor_cast<caf::actor>(self->current_sender());
        if (!left.sequences.empty() && asker) self->send(asker, std::move(left));
        then();
      },
      [=](const links::delivered& d) { forwarded(self, d), then(); },
      [=](const links::stream_lost& s) { self->state.desk->stream_lost(s.peer), then(); },
      [=](flush_batch) { on_flush(self), then(); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) then();
      },
  };
}

} // namespace troupe::cluster
