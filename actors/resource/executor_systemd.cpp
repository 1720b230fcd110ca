// The executor's regular calls to systemd: the watch for units that start outside the cluster, and the shutdown order
// of agents' units. No action waits for them.
#include "actors/resource/executor.hpp"
#include "agents/systemd/containers.hpp"
#include "messages/actions.hpp"

#include <algorithm>
#include <bit>

namespace troupe::resource {

void run_in_background(executor_actor* self, agents::command call, agents::processes::done on_end) {
  auto& state = self->state;
  call.timeout = unit_look_timeout;
  call.grace = kill_grace;
  const auto scope = std::to_string(state.last_life) + "." + std::to_string(++state.units.number);
  state.env->processes.run({unit_looks, scope}, std::move(call), std::move(on_end));
}

static agents::systemd::unit_watch::filter not_held_here(executor_actor* self) {
  return [self](const resource_name& r) { return self->state.view->is_worth_a_glance(r); };
}

static void copy_orders(executor_actor* self) {
  auto& upkeep = self->state.systemd;
  if (auto call = upkeep.order_copy->next())
    return run_in_background(self, std::move(*call), env::reply_as<order_copy_ended>(self));
  if (upkeep.order_copy->failed())
    say(self, env::log_level::warning,
        "cannot order the units of agents before trouped.service. Put this node in standby before a reboot");
  upkeep.order_copy.reset();
}

// The start of a unit or a program can end before it has created its container, so the orders are copied again, at
// doubling intervals.
static void repeat_orders(systemd_upkeep& upkeep) {
  constexpr unsigned max_looks = 256;
  auto& looks = upkeep.looks_since_start;
  if (looks == 0) return;
  upkeep.orders_due |= std::has_single_bit(++looks);
  if (looks == max_looks) looks = 0;
}

void watch_systemd(executor_actor* self) {
  auto& state = self->state;
  auto& upkeep = state.systemd;
  if (!state.env->has_systemd || state.view->here() != standing::active) return;
  if (!upkeep.order_copy && std::exchange(upkeep.orders_due, false)) {
    upkeep.order_copy.emplace(
        std::ranges::any_of(state.view->configuration().resources, agents::systemd::may_run_container));
    copy_orders(self);
  }
  const auto now = env::now_of(self);
  const bool is_due = now >= upkeep.next;
  if (is_due) upkeep.next = now + agents::systemd::unit_watch_interval;
  state.alarm.set(self, upkeep.next);
  if (!is_due) return;
  repeat_orders(upkeep);
  if (upkeep.listing) return;
  if (auto call = upkeep.watch.ask(not_held_here(self))) {
    upkeep.listing = true;
    run_in_background(self, std::move(*call), env::reply_as<units_listed>(self));
  }
}

void on_action_ended(executor_actor* self, const command::act_done& done) {
  auto& state = self->state;
  state.systemd.watch.forget(done.resource);
  const auto action = state.view->action_of({done.resource, done.ordinal}, done.act);
  if (!action || !config::brings_up(*action)) return;
  state.systemd.orders_due = true;
  state.systemd.looks_since_start = 1;
}

void on_probe_ended(executor_actor* self, const command::probed& probe) {
  if (probe.found != command::finding::not_held) self->state.systemd.orders_due = true;
}

void on_units_listed(executor_actor* self, const units_listed& told) {
  auto& state = self->state;
  state.systemd.listing = false;
  const auto* said = std::get_if<agents::exited>(&told.how);
  if (said == nullptr || said->timed_out || said->status != 0) return;
  const auto news = state.systemd.watch.take(said->output, not_held_here(self));
  for (const auto& resource : news.suspects) state.view->glance_now(resource);
}

void on_order_copy_ended(executor_actor* self, const order_copy_ended& told) {
  self->state.systemd.order_copy->ended(told.how);
  copy_orders(self);
}

} // namespace troupe::resource
