#include "actors/address/hooks.hpp"

#include "actors/address/hook_call.hpp"
#include "actors/address/hook_records.hpp"
#include "actors/address/hook_states.hpp"
#include "actors/address/messages.hpp"
#include "actors/address/stuck_runs.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/watching/observed.hpp"

#include <fmt/format.h>

namespace troupe::address::hook_actor {

struct records_read {
  env::disk_result outcome;
};
struct records_written {
  env::disk_result outcome;
};
struct leftovers_listed {
  result<agents::living> found;
};
struct leftover_ended {
  agents::outcome how;
};
struct run_ended {
  agents::scope_name scope;
  bool was_killed = false; // the outcome is that of end_scope()
  agents::outcome how;
};

constexpr duration exit_margin =
    std::chrono::seconds{10}; // for the runtime directory, and for processes that are stuck

struct hook_run {
  start_hook what;
  std::optional<agents::scope_name> scope{}; // unset: it waits for the record to be written
  bool is_being_killed = false;
};

struct hooked_address {
  hook_subject subject;
  hook_state_watch watch;
  hook_queue queue;
  std::optional<hook_run> run{};
  stuck_runs stuck{};
  std::string served_ip{}; // while it is active, and until the hooks of the next state have run
};

struct hooks_state {
  env::environment* env = nullptr;
  hook_settings set;
  std::optional<cluster::mirror> mirror;
  bool log_goes_on = true; // the mirror may be long out of date
  bool subjects_changed = false;
  bool has_hooks = true;
  conf::secrets passwords;
  local_view here;
  std::map<resource_name, hooked_address> addresses;
  hook_records unclaimed; // from the file, of addresses that the configuration has not shown yet
  hook_records written;
  std::size_t awaited = 0; // answers of the runtime directory and about leftovers; nothing starts meanwhile
  hook_report reported;
  caf::response_promise on_finish;
  std::optional<instant> finish_by;
  env::alarm alarm;
};
using hooks_actor = caf::stateful_actor<hooks_state, watching::observed<caf::event_based_actor>>;

void say(const hooks_state& state, env::log_level level, const std::string& text) {
  state.env->log.write(level, "hooks", text);
}

std::string slice_of(const resource_name& name) {
  return std::string(agents::hook_slices) + name.text;
}

// A run of an earlier daemon must not overlap with the next one. Its record is open, so the state runs again.
void end_leftovers(hooks_actor* self, const result<agents::living>& found) {
  auto& state = self->state;
  if (!found) return say(state, env::log_level::warning, "cannot list leftover hooks: " + found.error().text);
  for (const auto& scope : found->operations) {
    if (!scope.slice.starts_with(agents::hook_slices)) continue;
    ++state.awaited;
    state.env->processes.end_scope(scope, duration{}, env::reply_as<leftover_ended>(self));
  }
}

void take_records(hooks_state& state, const env::disk_result& outcome) {
  if (const auto* failed = std::get_if<env::disk_failure>(&outcome))
    return say(state, env::log_level::warning, "cannot read which hooks have run: " + failed->what);
  const auto& bytes = std::get<env::disk_answer>(outcome).results.at(0);
  state.written = state.unclaimed =
      read_hook_records({reinterpret_cast<const char*>(bytes.data()), bytes.size()}, state.env->host.boot);
}

void configure(hooks_state& state, const cluster::state& s) {
  state.has_hooks = has_hooks(s.config().value, state.set.self);
  auto subjects = hook_subjects(s, state.set.self);
  for (auto& [name, a] : state.addresses) a.subject.is_removed = !subjects.contains(name);
  // The hooks of a removed address may still print its passwords.
  if (std::ranges::none_of(state.addresses, [](const auto& a) { return a.second.subject.is_removed; }))
    state.passwords = {};
  state.passwords.learn(s.config().value);
  for (auto& [name, subject] : subjects) {
    if (const auto known = state.addresses.find(name); known != state.addresses.end()) {
      known->second.queue.configure(subject.hooks);
      known->second.subject = std::move(subject);
      continue;
    }
    const auto saved = state.unclaimed.extract(name);
    hook_queue queue(subject.hooks, saved ? std::optional(saved.mapped()) : std::nullopt);
    hook_state_watch watch(name, state.set.established.erase(name) > 0);
    state.addresses.emplace(name, hooked_address{std::move(subject), std::move(watch), std::move(queue)});
  }
}

// Before the keeper knows an address, the state may be an old one from the journal that lacks it.
void follow_log(hooks_state& state) {
  if (!state.mirror || state.log_goes_on) return;
  const bool is_current = !state.here.status.addresses.empty() || state.here.phase == daemon_phase::exiting;
  const auto& s = state.mirror->now();
  if (state.addresses.empty() && !is_current) {
    state.has_hooks = has_hooks(s.config().value, state.set.self);
    return;
  }
  if (std::exchange(state.subjects_changed, false)) configure(state, s);
  state.unclaimed.clear();
  for (auto& [name, a] : state.addresses) read_progress(a.subject, s, name, state.set.self, state.env->host.boot);
}

void take_step(hooks_actor* self, hooked_address& a, instant now) {
  auto step = a.queue.next(now);
  if (!step) return;
  if (auto* start = std::get_if<start_hook>(&*step)) {
    a.run = hook_run{std::move(*start)};
    return;
  }
  auto& run = a.run.value();
  run.is_being_killed = true;
  self->state.env->processes.end_scope(run.scope.value(), duration{}, env::reply_as<run_ended>(self, *run.scope, true));
}

void launch_runs(hooks_actor* self) {
  auto& state = self->state;
  for (auto& [name, a] : state.addresses) {
    if (!a.run || a.run->scope) continue;
    const auto& what = a.run->what;
    say(state, env::log_level::info,
        fmt::format("{} is {}: running {}", name.text, name_of(what.state), what.what.command.at(0)));
    const auto fresh = fmt::format("run-{:016x}", state.env->entropy.number());
    const auto& scope = a.run->scope.emplace(slice_of(name), a.stuck.scope_for(what.what.command.at(0), fresh));
    // After a change of `ip`, the hook that releases the address needs the old one.
    if (what.state == hook_state::active) a.served_ip = a.subject.ip;
    const auto& ip = a.served_ip.empty() ? a.subject.ip : a.served_ip;
    state.env->processes.run(scope, hook_command(what, name, ip, state.set.variables),
                             env::reply_as<run_ended>(self, scope, false));
  }
}

// A run that is being killed ends when its children are gone too.
void on_run_end(hooks_actor* self, const run_ended& e) {
  auto& state = self->state;
  const auto found = state.addresses.find(resource_name{e.scope.slice.substr(agents::hook_slices.size())});
  if (found == state.addresses.end()) return;
  auto& a = found->second;
  if (!a.run || a.run->scope != e.scope || a.run->is_being_killed != e.was_killed) return;
  a.stuck.ended(a.run->what.what.command.at(0), e.scope.scope, e.how);
  auto failure = e.was_killed ? "killed, because the state had changed"
                              : hook_failure_in(a.run->what.what, e.how, state.passwords);
  if (failure)
    say(state, env::log_level::warning,
        fmt::format("hook {} of {} failed: {}", a.run->what.what.command.at(0), found->first.text, *failure));
  a.run.reset();
  a.queue.ended(std::move(failure), env::now_of(self));
}

// Without a sync, because the file counts only until the next boot.
void write_records(hooks_actor* self) {
  auto& state = self->state;
  auto records = state.unclaimed;
  for (const auto& [name, a] : state.addresses)
    if (const auto r = a.queue.record(); r && state.has_hooks) records.emplace(name, *r);
  if (state.env->runtime_disk == nullptr || std::exchange(state.written, records) == records) return;
  const auto text = write_hook_records(records, state.env->host.boot);
  const auto bytes = view_of(text);
  const auto draft = std::string(hook_record_file) + ".new";
  ++state.awaited;
  state.env->runtime_disk->submit({env::remove_file{draft}, env::write_at{draft, 0, {bytes.begin(), bytes.end()}},
                                   env::rename_to{draft, hook_record_file}},
                                  env::reply_as<records_written>(self));
}

bool is_gone(const hooked_address& a) {
  const auto r = a.queue.record();
  return a.subject.is_removed && a.queue.is_idle() && (!r || (r->state == hook_state::stopped && r->is_complete));
}

void advance_addresses(hooks_actor* self, instant now) {
  auto& state = self->state;
  follow_log(state);
  for (auto& [name, a] : state.addresses) {
    a.watch.update(a.subject, state.here, a.queue, now);
    take_step(self, a, now);
    const auto last = a.queue.record();
    const bool is_active = last && last->state == hook_state::active;
    if (is_active && a.served_ip.empty()) a.served_ip = a.subject.ip;
    if (!is_active && a.queue.is_idle()) a.served_ip.clear();
    state.alarm.set(self, a.queue.next_deadline());
  }
  std::erase_if(state.addresses, [](const auto& each) { return is_gone(each.second); });
  write_records(self);
  if (state.awaited == 0) launch_runs(self);
}

void report(hooks_actor* self) {
  auto& state = self->state;
  hook_report now{.is_needed = state.has_hooks || state.awaited > 0};
  for (const auto& [name, a] : state.addresses) {
    now.is_needed = now.is_needed || !a.queue.hooks().empty() || !a.queue.is_idle();
    if (const auto f = a.queue.failure())
      now.failures.push_back({name, a.queue.hooks().at(f->position).command.at(0), f->cause});
  }
  if (std::exchange(state.reported, now) == now) return;
  if (auto root = caf::actor_cast<caf::actor>(state.set.root)) self->send(root, std::move(now));
}

// The addresses run their hooks at the same time.
duration longest_finish(const hooks_state& state) {
  duration longest{};
  for (const auto& [name, a] : state.addresses) {
    duration sum{};
    for (const auto& h : a.queue.hooks())
      if (h.on.contains(hook_state::stopped)) sum += h.timeout + hook_kill_grace;
    longest = std::max(longest, sum);
  }
  return old_round_limit + longest + exit_margin;
}

void finish_if_done(hooks_actor* self, instant now) {
  auto& state = self->state;
  if (!state.on_finish.pending()) return;
  const bool is_done = state.awaited == 0 &&
                       std::ranges::all_of(state.addresses, [](const auto& a) { return a.second.queue.is_idle(); });
  if (!state.finish_by) state.finish_by = now + longest_finish(state);
  if (!is_done && now < *state.finish_by) return state.alarm.set(self, state.finish_by);
  if (!is_done) say(state, env::log_level::warning, "exiting although not all hooks have ended");
  state.on_finish.deliver(hooks_finished{});
}

void advance(hooks_actor* self) {
  const auto now = env::now_of(self);
  if (self->state.awaited == 0) advance_addresses(self, now);
  report(self);
  finish_if_done(self, now);
}

void on_answer(hooks_actor* self) {
  if (--self->state.awaited == 0) launch_runs(self);
  advance(self);
}

void on_written(hooks_actor* self, const records_written& w) {
  if (const auto* failed = std::get_if<env::disk_failure>(&w.outcome))
    say(self->state, env::log_level::warning, "cannot save which hooks have run: " + failed->what);
  on_answer(self);
}

void on_state(hooks_state& state, const cluster::state_is& s) {
  state.mirror.emplace(*s.whole);
  state.log_goes_on = s.more;
  state.subjects_changed = true;
}

void on_delta(hooks_state& state, const cluster::state_changed& c) {
  const auto before = state.mirror.value().now().version_of(cluster::cleanup_key{});
  state.mirror->follow(*c.what);
  const auto& s = state.mirror->now();
  if (const auto* cleanup = s.find(cluster::cleanup_key{}); cleanup != nullptr && cleanup->version != before)
    for (auto& [name, a] : state.addresses)
      if (cleanup->value.resource.empty() || cleanup->value.resource == name) a.queue.clean_up();
  state.log_goes_on = c.more;
  state.subjects_changed = state.subjects_changed || changes_hook_subjects(*c.what);
}

caf::behavior hooks(hooks_actor* self, env::environment* env, const watching::directory_ptr& directory,
                    hook_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/hooks", "hooks");
  state.env = env;
  state.set = std::move(set);
  self->send(state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  state.awaited = env->runtime_disk != nullptr ? 2 : 1;
  env->processes.list(env::reply_as<leftovers_listed>(self));
  if (env->runtime_disk != nullptr)
    env->runtime_disk->submit({env::read_all{hook_record_file}}, env::reply_as<records_read>(self));
  return {
      [=](const cluster::state_is& s) { on_state(self->state, s), advance(self); },
      [=](const cluster::state_changed& c) { on_delta(self->state, c), advance(self); },
      [=](const cluster::leader_is&) {},
      [=](const local_status& s) { self->state.here.status = s, advance(self); },
      [=](const local_results& r) { self->state.here.results = r.conditions, advance(self); },
      [=](daemon_leaves) { self->state.here.phase = daemon_phase::leaving, advance(self); },
      [=](finish_hooks) -> caf::result<hooks_finished> {
        self->state.here.phase = daemon_phase::exiting;
        self->state.on_finish = self->make_response_promise();
        advance(self);
        return caf::delegated<hooks_finished>{};
      },
      [=](const leftovers_listed& l) { end_leftovers(self, l.found), on_answer(self); },
      [=](const leftover_ended&) { on_answer(self); },
      [=](const records_read& r) { take_records(self->state, r.outcome), on_answer(self); },
      [=](const records_written& w) { on_written(self, w); },
      [=](const run_ended& e) { on_run_end(self, e), advance(self); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) advance(self);
      },
  };
}

} // namespace troupe::address::hook_actor

namespace troupe::address {

caf::actor spawn_hooks(caf::event_based_actor* parent, env::environment* env, const watching::directory_ptr& directory,
                       hook_settings set) {
  return parent->spawn<caf::monitored>(hook_actor::hooks, env, directory, std::move(set));
}

} // namespace troupe::address
