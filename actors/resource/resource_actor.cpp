#include "actors/resource/resource_actor.hpp"

#include "actors/address/keeper.hpp"
#include "actors/resource/call_details.hpp"
#include "actors/resource/debug_output.hpp"
#include "actors/resource/effect_text.hpp"
#include "agents/text.hpp"
#include "messages/console/console.hpp"

#include <sstream>

namespace troupe::resource {

namespace {

command::debug_mode debug_mode_of(const instance_state& state) {
  const auto& act = state.core->wants().act;
  return act ? act->debug : command::debug_mode::none;
}

void carry_out_one(instance_actor* self, run_program& e) {
  if (debug_mode_of(self->state) == command::debug_mode::trace) { // as ocf-shellfuncs reads them
    e.call.environment["OCF_TRACE_RA"] = "1";
    e.call.environment["OCF_TRACE_FILE"] = "/dev/stderr";
  }
  self->state.env->processes.run(e.scope, std::move(e.call), env::reply_as<call_ended>(self, e.number));
}
void carry_out_one(instance_actor* self, call_address& e) {
  self->send(self->state.set.executor, address::run_call{std::move(e.what), env::reply_as<call_ended>(self, e.number)});
}
void carry_out_one(instance_actor* self, end_scope& e) {
  self->state.env->processes.end_scope(e.scope, kill_grace, env::reply_as<call_ended>(self, e.number));
}
void carry_out_one(instance_actor* self, end_slice& e) {
  self->state.env->processes.end_slice(e.slice, e.at_once ? duration{} : kill_grace, env::reply_as<call_ended>(self, e.number));
}
void carry_out_one(instance_actor* self, list_processes& e) {
  self->state.env->processes.list(env::reply_as<call_listed>(self, e.number));
}
void carry_out_one(instance_actor* self, hear_of_ends& e) {
  self->state.env->processes.watch(e.what, env::reply_as<process_gone>(self, e.number));
}
void carry_out_one(instance_actor* self, ask_turn& e) {
  auto& set = self->state.set;
  self->send(set.executor, turn_wanted{set.self, {e.how, e.recovery}});
}
void carry_out_one(instance_actor* self, launch_failed& e) {
  self->send(self->state.set.executor, std::move(e));
}
void carry_out_one(instance_actor* self, give_turn_back&) {
  auto& set = self->state.set;
  self->send(set.executor, turn_returned{set.self});
}
void carry_out_one(instance_actor* self, tell& e) {
  auto text = std::exchange(self->state.debug_text, {});
  auto mode = debug_mode_of(self->state);
  if (auto* done = std::get_if<command::act_done>(&e.item); done && mode != command::debug_mode::none) {
    self->send(self->state.set.executor, debug_output{*done, text.empty() ? done->call.output : std::move(text)});
    // A trace shows secrets in quoted or derived forms, which cannot be masked. Only the operator gets it.
    if (mode == command::debug_mode::trace) done->note = done->call.output = "";
  }
  if (auto* call = details_in(e.item)) {
    if (e.served_until) {
      call->down_by = self->state.env->calendar.now();
      // Equal dates would say that this node has stopped the instance itself.
      call->served_until = call->down_by - std::max(std::chrono::floor<stamp::duration>(env::now_of(self) - *e.served_until),
                                                    stamp::duration{1});
    }
    std::istringstream lines(call->output);
    for (std::string line; std::getline(lines, line);)
      self->state.env->log.write(env::log_level::warning, "agent", slice_of(self->state.set.self.who) + ": " + line);
  }
  self->send(self->state.set.executor,
             happened{self->state.core->wants().session, std::move(e.item), self->state.took});
}
void carry_out_one(instance_actor* self, lone_stop_ended& e) {
  auto& set = self->state.set;
  self->send(set.executor, stopped_alone{set.self, e.stopped, std::move(e.note), e.found});
}

void tell_rest(instance_actor* self) {
  auto& state = self->state;
  if (!state.core->at_rest()) return state.told_rest.reset();
  if (state.told_rest == state.number) return;
  state.told_rest = state.number;
  self->send(state.set.executor, rests{state.set.self, state.number});
}

void tell_overdue(instance_actor* self) {
  auto& state = self->state;
  const bool overdue = state.core->monitor_is_overdue();
  if (std::exchange(state.told_overdue, overdue) != overdue)
    self->send(state.set.executor, monitor_overdue{state.set.self, overdue});
}

void trace(const instance_state& state, instant now, const effects& all) {
  if (!state.trace.is_read()) return;
  auto doing = state.core->doing();
  for (auto& e : all)
    if (auto text = text_of(e, doing); !text.empty())
      state.trace(now, [&] { return slice_of(state.set.self.who) + ": " + text; });
}

// One input to the core, and what comes of it.
template <class Do>
void step(instance_actor* self, Do what) {
  auto& state = self->state;
  effects out;
  auto now = env::now_of(self);
  state.took = now - state.core->busy_since();
  what(*state.core, now, out);
  trace(state, now, out);
  for (auto& e : out) std::visit([self](auto& one) { carry_out_one(self, one); }, e);
  tell_overdue(self);
  tell_rest(self);
  state.alarm.set(self, state.core->next_deadline());
}

// Of its agent's calls, not of what ends their processes.
void keep_words(instance_actor* self, const agents::outcome& how) {
  auto& state = self->state;
  auto* ended = std::get_if<agents::exited>(&how);
  if (ended == nullptr || !state.core->calls()) return;
  auto call = state.core->doing().what;
  const auto kind = state.core->kind_of_call();
  std::erase_if(state.said, [&](const last_words& w) { return w.kind == kind; });
  if (state.said.size() == max_calls_kept) state.said.erase(state.said.begin());
  auto text = agents::readable(ended->output) + agents::readable(ended->error_output);
  // Of a unit, the journal lines in the report say more than the output of systemctl.
  if (debug_mode_of(state) != command::debug_mode::none && state.core->wants().how->definition->agent.standard != "systemd")
    state.debug_text = console::shortened(state.debug_text + text, console::max_check_output);
  if (debug_mode_of(state) == command::debug_mode::trace) text.clear();
  state.said.push_back({std::move(call), env::now_of(self), ended->status, console::shortened(std::move(text), max_words_kept), kind});
}

} // namespace

caf::behavior instance_of_resource(instance_actor* self, env::environment* env,
                                   const watching::directory_ptr& directory, instance_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/resource/" + slice_of(set.self.who), "resource");
  state.env = env;
  state.trace = directory->decisions(watching::area::executor);
  state.core = std::make_unique<lifecycle>(set.here, set.self.who, set.self.life,
                                           env->planted(env::plant::show_undecided_sync_set));
  state.set = std::move(set);

  return {
      [=](picture_is& p) {
        self->state.number = p.number;
        step(self, [&](auto& core, instant now, effects& out) { core.want(std::move(p.now), now, out); });
      },
      [=](stop_now& s) {
        self->state.number = s.number;
        step(self, [&](auto& core, instant now, effects& out) { core.stop_alone(std::move(s.how), now, out, s.if_found); });
      },
      [=](your_turn t) { step(self, [&](auto& core, instant now, effects& out) { core.turn(t.how, now, out); }); },
      [=](const call_ended& c) {
        keep_words(self, c.how);
        step(self, [&](auto& core, instant now, effects& out) { core.ended(c.number, c.how, now, out); });
      },
      [=](const call_listed& c) {
        step(self, [&](auto& core, instant now, effects& out) { core.listed(c.number, c.found, now, out); });
      },
      [=](const process_gone& p) {
        step(self, [&](auto& core, instant now, effects& out) { core.process_ended(p.number, p.of, now, out); });
      },
      [=](env::wake w) {
        if (!self->state.alarm.rang(w)) return;
        step(self, [&](auto& core, instant now, effects& out) { core.tick(now, out); });
      },
      [=](ask_resource) {
        return resource_activity{self->state.set.self.who, self->state.core->doing(), self->state.said};
      },
      [=](ask_stability) {
        stability_is answer;
        step(self, [&](auto& core, instant now, effects& out) { answer.now = core.prove_stability(now, out); });
        return answer;
      },
      [=](retire) { self->quit(); },
  };
}

} // namespace troupe::resource
