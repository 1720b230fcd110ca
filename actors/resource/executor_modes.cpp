// The executor's modes: its start, the end of a session, and being alone.
#include "actors/resource/executor.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::resource {

// --- starting ---

void look_for_leftovers(executor_actor* self) {
  self->state.env->processes.list(env::reply_as<lives_here>(self));
}

void end_leftovers(executor_actor* self, const result<agents::living>& found) {
  auto& state = self->state;
  starting s;
  if (!found) {
    s.trouble = found.error().text;
    if (s.trouble != std::get<starting>(state.mode).trouble)
      say(self, env::log_level::warning, fmt::format("cannot list leftover agent processes: {}", s.trouble));
    state.mode = std::move(s);
    return state.alarm.set(self, env::now_of(self) + list_again);
  }
  for (auto& scope : found->operations) {
    if (scope.slice.starts_with(agents::device_slices)) continue;
    if (scope.slice.starts_with(agents::hook_slices)) { // the join does not wait for a hook
      state.env->processes.end_scope(scope, duration{}, [](const agents::outcome&) {});
      continue;
    }
    ++s.left;
    say(self, env::log_level::info, fmt::format("killing leftover agent call {}/{}", scope.slice, scope.scope));
    state.env->processes.end_scope(scope, kill_grace, env::reply_as<leftover_ended>(self, scope));
  }
  state.mode = s;
  if (s.left > 0) return;
  state.mode = open{};
  self->send(state.set.root, executor_ready{});
}

void on_leftover(executor_actor* self, const leftover_ended& l) {
  auto& state = self->state;
  auto& s = std::get<starting>(state.mode);
  // It can act no more than what cannot be killed does; its resource's probe and stop will show what it holds.
  if (std::holds_alternative<agents::stuck>(l.how))
    say(self, env::log_level::warning, fmt::format("cannot kill agent call {}/{}", l.scope.slice, l.scope.scope));
  if (--s.left > 0) return;
  state.mode = open{};
  self->send(state.set.root, executor_ready{});
}

namespace {

// --- the end of a session ---

// But for stops of its own, which belong to no session.
bool everything_rests(executor_actor* self) {
  auto& all = self->state.instances;
  return std::all_of(all.begin(), all.end(), [](auto& i) { return i.second.resting || i.second.stops_alone; });
}

void close(executor_actor* self, std::string why) {
  say(self, env::log_level::warning, fmt::format("this node must rejoin: {}", why));
  self->state.mode = closing{std::move(why)};
  self->state.view->session_is({});
}

void ask_for_session(executor_actor* self, std::string why) {
  self->state.mode = open{};
  self->send(self->state.set.root, rejoin_wanted{std::move(why)});
}

// --- alone ---

void stop_what_may_go(executor_actor* self, lone_stop& plan, bool if_found = false) {
  for (auto& h : plan.next()) {
    auto& entry = entry_of(self, h.what);
    entry.resting = false;
    entry.stops_alone = !if_found;
    if (!if_found && self->state.seen_active.contains(h.what))
      note_unserved(self, h.what, env::now_of(self)).is_stopped = true;
    entry.number = ++self->state.last_number;
    self->send(entry.actor, stop_now{entry.number, std::move(h.how), if_found});
  }
}

// The first stops go out before the instances learn that the session has ended. One that is already stopping then
// continues, instead of being killed and started again.
void stop_by_itself(executor_actor* self, const std::vector<holding>& held, env::log_kind trigger, std::string why,
                    bool for_ever) {
  auto& state = self->state;
  say(self, env::log_level::warning, fmt::format("stopping resources on this node ({} active): {}", held.size(), why),
      {trigger});
  lone_stop plan(held, state.view->model(), state.view->ended_orders());
  state.mode = alone{std::move(why), for_ever, std::move(plan), 0, {}, trigger};
  state.view->session_is({});
  if (for_ever) state.view->forget_taken();
  stop_what_may_go(self, std::get<alone>(state.mode).plan);
}

void be_alone(executor_actor* self, env::log_kind trigger, std::string why, bool for_ever) {
  auto& state = self->state;
  const bool is_shutdown = state.stops_all != executor_state::final_stop::none;
  const auto all = for_ever ? state.view->holdings() : state.view->to_stop_alone(true);
  const bool may_keep = !for_ever && !is_shutdown;
  const auto stopped = may_keep ? to_stop_without_quorum(self) : all;
  stop_by_itself(self, stopped, trigger, std::move(why), for_ever);
  auto& kept = std::get<alone>(state.mode).kept;
  for (const auto& h : all) kept.insert(h.what.resource);
  for (const auto& h : stopped) kept.erase(h.what.resource);
}

void answer_local_stop(executor_actor* self, std::vector<instance> stopped, std::size_t failed) {
  auto& state = self->state;
  state.local_stop_answered = std::exchange(state.local_stop, std::nullopt)->number;
  self->send(state.set.root, stopped_locally{state.local_stop_answered, std::move(stopped), failed});
}

// False: the stop has ended, and the node may rejoin.
bool continue_local_stop(executor_actor* self, alone& a) {
  stop_what_may_go(self, a.plan);
  if (!a.plan.finished() || !everything_rests(self)) return true;
  answer_local_stop(self, a.stopped, a.failed);
  return false;
}

void continue_final_stop(executor_actor* self) {
  auto& state = self->state;
  if (auto& earlier = std::get<alone>(state.mode); earlier.is_partial() && earlier.plan.finished())
    be_alone(self, earlier.trigger, std::string(earlier.why), earlier.for_ever);
  auto& a = std::get<alone>(state.mode);
  stop_what_may_go(self, a.plan);
  if (state.stops_all == executor_state::final_stop::reported || !a.plan.finished() || !everything_rests(self)) return;
  state.stops_all = executor_state::final_stop::reported;
  self->send(state.set.root, all_stopped{a.failed});
}

void go_on_alone(executor_actor* self, alone& a) {
  auto& state = self->state;
  if (state.stops_all != executor_state::final_stop::none) return continue_final_stop(self);
  if (state.view->here() == standing::dead && !std::exchange(a.for_ever, true)) state.view->forget_taken();
  bool heard = !a.for_ever && state.contact->fresh(env::now_of(self));
  if (heard && state.local_stop && state.local_stop->until_quorum) state.local_stop.reset();
  if (state.local_stop && continue_local_stop(self, a)) return;
  if (heard) a.plan.no_more();
  const auto was_kept = [&](const holding& h) { return a.kept.contains(h.what.resource); };
  // Quorum is gone again, or half of the voters have become a minority.
  if (!heard && a.plan.finished() && state.contact->alone() &&
      (a.plan.has_spared() || std::ranges::any_of(to_stop_without_quorum(self), was_kept)))
    return be_alone(self, a.trigger, std::string(a.why), a.for_ever);
  stop_what_may_go(self, a.plan);
  if (!(a.for_ever ? a.plan.finished() : heard) || !everything_rests(self)) return;
  state.stopped_as_dead = a.for_ever;
  auto why = fmt::format("this node stopped its resources ({} stops failed): {}", a.failed, a.why);
  ask_for_session(self, why);
}

// On a new answer only: a node that held nothing may have been without a leader until just now, and learn of its
// services by joining.
bool has_to_decide_alone(executor_actor* self) {
  auto& state = self->state;
  return state.contact_answered && state.contact->alone() && !state.contact->catches_up(env::now_of(self));
}

void sweep_strays(executor_actor* self) {
  auto& state = self->state;
  auto& sweep = state.strays;
  if (state.view->session().value != 0 || !state.view->booted_anew()) return void(sweep = {});
  auto now = env::now_of(self);
  if (state.contact->fresh(now)) return sweep.plan.no_more();
  if (has_to_decide_alone(self) && sweep.plan.finished()) {
    bool first = !sweep.rounds.next_deadline();
    if (sweep.rounds.due(now) || first) sweep.plan = lone_stop(state.view->possible_strays(), state.view->model());
  }
  stop_what_may_go(self, sweep.plan, true);
}

void look_at_open(executor_actor* self) {
  auto& state = self->state;
  auto& view = *state.view;
  sweep_strays(self);
  if (view.here() == standing::dead && !state.stopped_as_dead && !view.holdings().empty())
    return be_alone(self, env::log_kind::stopping_as_fenced, "the cluster considers this node fenced", true);
  if (has_to_decide_alone(self) && !to_stop_without_quorum(self).empty())
    return be_alone(self, env::log_kind::stopping_without_quorum,
                    "no quorum for at least " + conf::to_text(state.set.timers.no_contact_stop), false);
  if (view.session_is_lost()) return close(self, "the cluster declared this node lost");
  if (state.reports->lost_its_way(view.session()))
    close(self, fmt::format("status reports are rejected: {}", plain_text(state.reports->last_refusal())));
}

} // namespace

void on_stop_all(executor_actor* self, const stop_all& request) {
  auto& state = self->state;
  state.stops_all = executor_state::final_stop::running;
  stand_down(self);
  if (!state.view->follows()) return self->delayed_send(self, list_again, request); // no state yet
  if (!std::holds_alternative<alone>(state.mode)) be_alone(self, env::log_kind::stopping_on_fork, request.why, false);
}

// Regardless of `no-quorum`. A plan that is already being carried out covers at least the same resources.
void on_stop_locally(executor_actor* self, const stop_locally& request) {
  auto& state = self->state;
  bool ready = !std::holds_alternative<starting>(state.mode) && state.view->follows() &&
               !state.contact->catches_up(env::now_of(self));
  if (!ready || state.stops_all != executor_state::final_stop::none || request.number <= state.local_stop_answered)
    return;
  if (!stand_down(self)) return;
  state.local_stop = request;
  auto* earlier = std::get_if<alone>(&state.mode);
  if (earlier && !earlier->is_partial()) return;
  auto held = state.view->holdings();
  std::erase_if(held, [&](const holding& h) { return request.left_running.contains(h.what.resource); });
  if (held.empty() && !earlier) return answer_local_stop(self, {}, 0);
  stop_by_itself(self, held, env::log_kind::leave_failed, request.why, false);
}

void on_stopped_alone(executor_actor* self, const stopped_alone& s) {
  auto* a = std::get_if<alone>(&self->state.mode);
  auto& sweep = self->state.strays;
  auto entry = self->state.instances.find(s.from.who);
  bool was_held = entry != self->state.instances.end() && std::exchange(entry->second.stops_alone, false);
  (a ? a->plan : sweep.plan).ended(s.from.who);
  if (!s.found) return;
  if (s.stopped && a) return a->stopped.push_back(s.from.who);
  if (s.stopped && was_held) return; // it has joined meanwhile: the probe tells
  if (s.stopped) {
    sweep.stopped.insert(s.from.who);
    return say(self, env::log_level::warning, fmt::format("stopped {}: {}", slice_of(s.from.who), swept_because));
  }
  if (a) ++a->failed;
  auto name = slice_of(s.from.who);
  say(self, env::log_level::error, fmt::format("{} failed to stop and may still be running: {}", name, s.note),
      {env::log_kind::self_stop_failed, name});
}

namespace {

// `tolerate` may change while we run. What is out of range never gets into the log.
void follow_timers(executor_actor* self) {
  auto& set = self->state.set;
  auto tolerate = self->state.view->configuration().tolerate;
  if (tolerate == set.timers.tolerate) return;
  auto derived = conf::derive({.tolerate = tolerate});
  if (!derived) return;
  set.timers = *derived;
  self->state.contact->lost_after(set.timers.contact_lost);
}

} // namespace

void change_mode(executor_actor* self) {
  auto& state = self->state;
  if (std::holds_alternative<starting>(state.mode)) return;
  if (state.view->follows()) {
    follow_timers(self);
    bool stops = state.view->configuration().no_quorum == config::no_quorum_policy::stop || state.view->booted_anew();
    state.contact->stop_after(stops ? std::optional(state.set.timers.no_contact_stop) : std::nullopt);
    suspend_unfit_addresses(self);
    if (std::holds_alternative<open>(state.mode)) look_at_open(self);
  }
  settle(self); // pictures first: what is to rest is told so before it is looked whether it does
  if (auto* a = std::get_if<alone>(&state.mode))
    go_on_alone(self, *a);
  else if (auto* c = std::get_if<closing>(&state.mode); c && everything_rests(self))
    ask_for_session(self, c->why);
  else
    return;
  if (std::holds_alternative<open>(state.mode)) change_mode(self); // maybe more has happened meanwhile
}

std::string mode_text(const executor_mode& m) {
  if (std::holds_alternative<starting>(m)) return "starting";
  if (auto* c = std::get_if<closing>(&m)) return "closing: " + c->why;
  if (auto* a = std::get_if<alone>(&m)) return "alone: " + a->why;
  return "open";
}

} // namespace troupe::resource
