// The executor's view of its host: which operations use a processor, and whether agents can be launched.
#include "actors/resource/executor.hpp"

namespace troupe::resource {

void sample_load(executor_actor* self) {
  auto& state = self->state;
  auto holders = state.turns->begin_sample(env::now_of(self));
  state.alarm.set(self, state.turns->next_deadline());
  if (holders.empty()) return;
  state.in_sample = std::move(holders);
  std::vector<std::string> slices;
  slices.reserve(state.in_sample.size());
  for (const auto& what : state.in_sample) slices.push_back(slice_of(what));
  state.env->processes.find_busy(std::move(slices), env::reply_as<load_sampled>(self));
}

void on_load_sampled(executor_actor* self, const load_sampled& sample) {
  std::set<instance> busy;
  for (const auto& what : self->state.in_sample)
    if (std::ranges::count(sample.busy_slices, slice_of(what)) > 0) busy.insert(what);
  self->state.turns->sampled(busy);
}

static void find_late_monitors(executor_actor* self, instant now) {
  auto& state = self->state;
  std::set<resource_name> late;
  for (const auto& what : state.turns->monitors_waiting_since(now - monitor_is_late_after))
    if (state.instances.at(what).monitored) late.insert(what.resource);
  std::erase_if(state.overdue_monitors, [&](const auto& each) {
    const auto found = state.instances.find(each.first);
    return found == state.instances.end() || found->second.life != each.second;
  });
  for (const auto& [what, life] : state.overdue_monitors) late.insert(what.resource);
  state.host.set_late_monitors(late, now);
}

static void log_changes(executor_actor* self) {
  const auto& now = self->state.host.status();
  const auto before = std::exchange(self->state.logged_host, now);
  if (now.launch_error != before.launch_error)
    say(self, now.launch_error.empty() ? env::log_level::info : env::log_level::error,
        now.launch_error.empty() ? "agents can be launched again" : "cannot launch agents: " + now.launch_error);
  if (before.late_monitors.empty() && !now.late_monitors.empty())
    say(self, env::log_level::warning, "monitors are late: they time out, or too many operations are running");
}

void watch_host(executor_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  if (state.host.begin_test(now))
    state.env->processes.run({launch_test_slice, "test-" + std::to_string(++state.last_life)},
                             {{launch_test_program}, {}, {}, launch_test_timeout, {}},
                             env::reply_as<launch_tested>(self));
  if (state.host.late_monitors_due(state.turns->waiting() > 0 || !state.overdue_monitors.empty(), now))
    find_late_monitors(self, now);
  state.alarm.set(self, state.host.next_deadline());
  if (state.host.status() != state.logged_host) log_changes(self);
}

} // namespace troupe::resource
