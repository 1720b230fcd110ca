#include "actors/resource/executor.hpp"

#include "actors/address/keeper.hpp"
#include "actors/cluster/large.hpp"
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/history/describe.hpp"
#include "actors/resource/act_text.hpp"
#include "actors/threads/offload.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::resource {

void say(executor_actor* self, env::log_level level, const std::string& text, const env::log_signal& signal) {
  self->state.env->log.signal(signal, level, "executor", text);
}

instance_entry& entry_of(executor_actor* self, const instance& what) {
  auto& state = self->state;
  auto& entry = state.instances[what];
  if (entry.actor) return entry;
  entry.life = ++state.last_life;
  instance_settings s{{state.set.agents, state.set.self}, {what, entry.life}, caf::actor_cast<caf::actor>(self)};
  entry.actor = self->spawn<caf::linked>(instance_of_resource, state.env, state.directory, std::move(s));
  return entry;
}

namespace {

// nullptr: the last words of an actor that is retired.
instance_entry* find(executor_actor* self, const sender& from) {
  auto found = self->state.instances.find(from.who);
  return found != self->state.instances.end() && found->second.life == from.life ? &found->second : nullptr;
}

void give_pictures(executor_actor* self) {
  auto& state = self->state;
  auto changes = state.view->changes();
  // The first to ask get the free slots.
  std::ranges::stable_sort(changes, std::greater{}, [&](const picture& p) {
    return std::pair{p.now.recovers, state.view->priority_of(p.what.resource)};
  });
  for (auto& p : changes) {
    if (p.now.nothing() && !state.instances.contains(p.what)) continue;
    auto& entry = entry_of(self, p.what);
    entry.nothing_wanted = p.now.nothing();
    entry.monitored = p.now.watch.has_value();
    entry.resting = false;
    entry.number = ++state.last_number;
    self->send(entry.actor, picture_is{entry.number, std::move(p.now)});
  }
}

void glance_in_time(executor_actor* self) {
  auto& state = self->state;
  if (state.view->here() != standing::active || !state.view->has_looked()) return;
  // Units are watched (executor_systemd.cpp). The rare rounds find a part that the watch does not know.
  if (state.rounds.due(env::now_of(self))) state.view->glance_at_all(!state.env->has_systemd || state.rounds.are_rare());
  state.alarm.set(self, state.rounds.next_deadline());
}

void give_turns(executor_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (state.view->follows() && !state.set.ignores_limit) state.turns->set_hard_limit(state.view->configuration().max_operations);
  for (auto& t : state.turns->next(state.contact->fresh(now), now))
    self->send(state.instances.at(t.who).actor, your_turn{t.how});
  sample_load(self);
}

void on_rest(executor_actor* self, const rests& r) {
  auto& state = self->state;
  auto* entry = find(self, r.from);
  if (!entry || entry->number != r.number) return;
  entry->resting = true;
  state.view->rests(r.from.who);
  if (!entry->nothing_wanted) return;
  self->send(entry->actor, retire{});
  state.turns->forget(r.from.who);
  state.instances.erase(r.from.who);
}

static void track_failing(std::set<instance>& failing, const command::report_item& item) {
  if (const auto* done = std::get_if<command::act_done>(&item)) failing.erase({done->resource, done->ordinal});
  if (const auto* probe = std::get_if<command::probed>(&item)) failing.erase({probe->resource, probe->ordinal});
  const auto* monitor = std::get_if<command::monitored>(&item);
  if (monitor == nullptr) return;
  const instance what{monitor->resource, monitor->ordinal};
  if (monitor->healthy || monitor->on_fail == config::consequence::ignore)
    failing.erase(what);
  else
    failing.insert(what);
}

// For the daemon's log; the cluster's history has it from the report.
void note(executor_actor* self, const happened& h) {
  auto& state = self->state;
  if (auto* d = std::get_if<command::act_done>(&h.item)) {
    instance what{d->resource, d->ordinal};
    auto told = text_of(*d, state.view->action_of(what, d->act), state.set.self, h.took);
    // Under a name of its own: a node that starts hundreds does not exhaust what one place may write.
    state.env->log.write(told.level, "resource/" + slice_of(what), told.text);
  } else if (auto check = history::data_of(h.item, state.set.self); check.result == console::event_result::failed) {
    say(self, env::log_level::warning, console::text_of(check));
  } else if (check.kind != console::event_kind::probe_result && check.kind != console::event_kind::notify_result) {
    say(self, env::log_level::info, console::text_of(check));
  }
}

// The records of outages wait for this node's word after a time without quorum. At level 12 any report will do.
static void follow_absence(executor_actor* self, const cluster::delta& changed) {
  for (const auto& each : changed.changes) {
    const auto* own = std::get_if<cluster::row_change<cluster::absence_key>>(&each);
    if (own != nullptr && own->key.node == self->state.set.self)
      self->state.absence = own->now ? own->now->value.entry : log_index{};
    const auto* c = std::get_if<cluster::row_change<cluster::quorum_gap_key>>(&each);
    if (c != nullptr && c->now && c->now->value.length > self->state.view->configuration().tolerate)
      self->state.reports->confirm_session();
  }
}

// An address that still has no lease is reported when it has one again, or when it is stopped.
static bool has_nothing_to_tell(const executor_state& state) {
  return std::holds_alternative<open>(state.mode) && state.view->has_looked() &&
         std::ranges::all_of(state.unserved, [](const auto& each) { return each.second.is_stopped; });
}

void send_report(executor_actor* self) {
  auto& state = self->state;
  state.reports->confirm(state.absence != log_index{} && has_nothing_to_tell(state) ? state.absence : log_index{});
  auto report = state.reports->next(*state.view, env::now_of(self), state.host.status(), state.turns->waiting() > 0);
  if (!report) return;
  auto session = report->session;
  auto c = command::from_node(state.set.self, {});
  std::vector<resource_name> probed;
  for (auto& item : report->items) {
    if (auto* done = std::get_if<command::act_done>(&item); done && c.from.causes.size() < command::max_causes)
      c.from.causes.push_back(done->act);
    if (auto* p = std::get_if<command::probed>(&item)) probed.push_back(p->resource);
  }
  c.what = std::move(*report);
  // No time-out: the desk follows the command to its outcome, through whatever happens to leaders.
  self->request(state.set.ledger, caf::infinite, cluster::submit{"report", std::move(c)})
      .then(
          [self, session, probed = std::move(probed)](const cluster::told_outcome& told) {
            self->state.reports->answered(session, told.answer);
            if (told.answer.refused == refusal::none) self->state.view->reported(probed, told.answer.index);
            if (told.answer.refused != refusal::none)
              say(self, env::log_level::warning, fmt::format("status report rejected: {}", plain_text(told.answer.refused)));
            change_mode(self);
          },
          [self, session](const caf::error&) {
            self->state.reports->not_taken(session, env::now_of(self));
            change_mode(self);
          });
}

// Its machine is reset if that does not end in time.
bool holds_guarded(executor_actor* self) {
  if (!self->state.view->has_lease() && !self->state.lease_requested) return false;
  return std::ranges::any_of(self->state.view->holdings(), [](auto& h) {
    return h.how.definition->accepts.contains(config::proof_kind::watchdog);
  });
}

void ask_for_contact(executor_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  bool idle = state.contact->alone() && to_stop_without_quorum(self).empty(); // then nothing hangs on the next answer
  contact_watch::need need{state.turns->acts_wait(), std::holds_alternative<alone>(state.mode) || idle};
  auto at = state.contact->ask_at(need, now);
  if (!at || *at > now) return state.alarm.set(self, at);
  state.contact->asked(now);
  auto judge = [self] {
    self->state.contact_answered = true;
    change_mode(self);
    self->state.contact_answered = false;
  };
  self->request(state.set.replica, state.set.timers.contact_lost, consensus::ask_contacts{})
      .then(
          [self, judge](const consensus::contact_list& told) {
            // A node that has just booted holds nothing, and must still stop stray instances.
            bool waits = told.seeks_proof || (told.quorum_blocked && !self->state.view->booted_anew());
            self->state.is_half = told.is_half && !self->state.env->planted(env::plant::stop_before_proof);
            if (holds_guarded(self))
              self->state.contact->told(told.leader_heard);
            else
              self->state.contact->told(told.leader_heard, waits, told.search_ended);
            judge();
          },
          [self, judge](const caf::error&) {
            self->state.contact->unanswered();
            judge();
          });
}

} // namespace

void settle(executor_actor* self) {
  if (std::holds_alternative<starting>(self->state.mode)) return;
  search_copies(self);
  glance_in_time(self);
  give_pictures(self);
  give_turns(self);
  watch_host(self);
  send_report(self);
  ask_for_contact(self);
  keep_gates(self);
  look_at_units(self);
  watch_systemd(self);
  self->state.alarm.set(self, self->state.reports->next_deadline());
}

caf::behavior executor(executor_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       executor_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/executor", "executor");
  state.env = env;
  state.directory = directory;
  state.last_life = env->entropy.number() >> 32; // scopes of an earlier daemon may still be there
  state.view = std::make_unique<node_view>(set.self, env->host.boot, set.acts_of_any_session);
  state.reports = std::make_unique<reporter>(set.self);
  if (env->plants) state.report_filter = env->plants->make_report_filter();
  state.contact = std::make_unique<contact_watch>(set.timers.contact_lost, env::now_of(self));
  state.turns = std::make_unique<turnstile>(set.at_once);
  state.set = std::move(set);
  self->send(state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  look_for_leftovers(self);

  auto then = [self] { change_mode(self); };
  auto has_read = [self](bool more) {
    self->state.contact->has_read(more, env::now_of(self));
    change_mode(self);
  };
  return {
      [=](const cluster::state_is& s) {
        follow_addresses(self, *s.whole);
        const auto* absent = s.whole->find(cluster::absence_key{self->state.set.self});
        self->state.absence = absent != nullptr ? absent->value.entry : log_index{};
        threads::offload_if(
            cluster::is_large(s.whole->config().value), self, [=] { self->state.view->take(*s.whole); },
            [=, more = s.more] { has_read(more); });
      },
      [=](const cluster::state_changed& s) {
        follow_addresses(self, *s.what);
        follow_absence(self, *s.what);
        threads::offload_if(
            cluster::has_large_configuration(*s.what), self, [=] { self->state.view->take(*s.what); },
            [=, more = s.more] { has_read(more); });
      },
      [=](address::run_call& r) { self->send(keeper_of(self), std::move(r)); },
      [=](const cluster::leader_is&) {}, // who leads is nothing to us; when it was heard, the replica is asked
      [=](const session_is& s) {
        tell_keeper(self, s.session);
        // In any other mode a rejoin is about to be asked for, which brings another session.
        if (std::holds_alternative<open>(self->state.mode)) {
          self->state.view->session_is(s.session);
          self->state.stopped_as_dead = false;
        }
        then();
      },
      [=](const stop_all& s) { on_stop_all(self, s), then(); },
      [=](const address::local_results& r) {
        self->state.addresses.results = r;
        if (self->state.addresses.actor) self->send(self->state.addresses.actor, r);
        then();
      },
      [=](const address::stand_in_overrides& o) {
        self->state.addresses.overrides = o;
        if (self->state.addresses.actor) self->send(self->state.addresses.actor, o);
      },
      [=](address::begin_leaving b) { self->send(keeper_of(self), b); },
      [=](address::stand_down) { stand_down(self); },
      [=](const address::local_status& s) { on_address_status(self, s); },
      [=](const lease_requested& l) { self->state.lease_requested = l.active; },
      [=](const stop_locally& s) { on_stop_locally(self, s), then(); },
      [=](const lives_here& l) { end_leftovers(self, l.found), then(); },
      [=](const leftover_ended& l) { on_leftover(self, l), then(); },
      [=](const turn_wanted& t) {
        auto& s = self->state;
        if (find(self, t.from)) s.turns->ask(t.from.who, t.what, s.view->priority_of(t.from.who.resource), env::now_of(self));
        then();
      },
      [=](const turn_returned& t) {
        if (find(self, t.from)) self->state.turns->give_back(t.from.who);
        then();
      },
      [=](happened& h) {
        note(self, h);
        track_failing(self->state.failing, h.item);
        if (auto* done = std::get_if<command::act_done>(&h.item)) on_action_ended(self, *done);
        if (auto* probe = std::get_if<command::probed>(&h.item)) on_probe_ended(self, *probe);
        if (self->state.report_filter && !self->state.report_filter(h)) return then();
        if (auto* probe = std::get_if<command::probed>(&h.item)) add_last_service(self, *probe);
        if (auto* done = std::get_if<command::act_done>(&h.item)) follow_unserved(self, *done);
        if (auto* result = std::get_if<command::monitored>(&h.item)) follow_unserved(self, *result);
        self->state.reports->add(h.session, std::move(h.item));
        then();
      },
      [=](const monitor_overdue& m) {
        if (m.overdue)
          self->state.overdue_monitors[m.from.who] = m.from.life;
        else
          self->state.overdue_monitors.erase(m.from.who);
        then();
      },
      [=](const rests& r) { on_rest(self, r), then(); },
      [=](const stopped_alone& s) { on_stopped_alone(self, s), then(); },
      [=](const load_sampled& l) { on_load_sampled(self, l), then(); },
      [=](const launch_tested& l) { self->state.host.test_ended(host_fault_in(l.how), env::now_of(self)), then(); },
      [=](const launch_failed& l) { self->state.host.launch_failed(l.error, env::now_of(self)), then(); },
      [=](const units_shown& u) { on_units_shown(self, u); },
      [=](const address::lease_starved& l) { on_lease_starved(self, l), then(); },
      [=](const copies_listed& c) { on_copies_listed(self, c), then(); },
      [=](const gates_set& g) { on_gates_set(self, g), then(); },
      [=](const units_listed& u) { on_units_listed(self, u), then(); },
      [=](const order_copy_ended& o) { on_order_copy_ended(self, o), then(); },
      [=](env::wake w) {
        if (!self->state.alarm.rang(w)) return;
        if (std::holds_alternative<starting>(self->state.mode)) look_for_leftovers(self);
        then();
      },
      [=](ask_executor) {
        auto& s = self->state;
        executor_activity told{mode_text(s.mode), s.turns->under_way(), s.turns->waiting(), {}};
        for (auto& [what, entry] : s.instances) told.instances.emplace_back(what, entry.actor);
        told.failing.assign(s.failing.begin(), s.failing.end());
        told.stopped_alone.assign(s.strays.stopped.begin(), s.strays.stopped.end());
        if (!s.strays.stopped.empty()) told.alone_because = swept_because;
        if (auto* a = std::get_if<alone>(&s.mode)) told.stopped_alone = a->stopped, told.alone_because = a->why;
        auto is_held = [&](auto& h) { return std::ranges::find(told.stopped_alone, h.what) == told.stopped_alone.end(); };
        told.holds = !s.view->follows() || told.under_way > 0 || std::ranges::any_of(s.view->holdings(), is_held);
        return told;
      },
      [=](debug_output& d) { self->state.debug_starts.add(std::move(d)); },
      [=](ask_debug_outputs) { return self->state.debug_starts; },
      [=](ask_boot_units a) { return told_of_units(self, a.refresh); },
  };
}

} // namespace troupe::resource
