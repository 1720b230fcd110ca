#include "actors/watchdog/watchdog.hpp"

#include "actors/resource/messages.hpp"

#include <fmt/format.h>

namespace troupe::watchdog {

namespace {

void say(keeper_actor* self, env::log_level level, const std::string& text) {
  self->state.env->log.write(level, "watchdog", text);
}

void carry_out(keeper_actor* self, const guard::outputs& all);

void carry_out_one(keeper_actor* self, const guard::arm& a) {
  auto& state = self->state;
  auto took = state.env->watchdog->arm(a.timeout);
  if (took && *took > max_timeout)
    took = failure(fmt::format("the device's timeout of {} s is too long. Use another device.", took->count()));
  if (took)
    say(self, env::log_level::info, fmt::format("armed with a timeout of {} s", took->count()));
  else if (took.error().text != state.trouble)
    say(self, env::log_level::error, "cannot be armed, so watchdog fencing is unavailable: " + took.error().text);
  state.trouble = took ? std::string() : took.error().text;
  carry_out(self, state.core->armed(env::now_of(self), took ? std::optional(*took) : std::nullopt));
}

void carry_out_one(keeper_actor* self, const guard::feed&) {
  self->state.env->watchdog->feed();
}

void carry_out_one(keeper_actor* self, const guard::disarm&) {
  auto& state = self->state;
  auto done = state.env->watchdog->disarm();
  if (done) return state.disarm_trouble.clear();
  if (std::exchange(state.disarm_trouble, done.error().text) != done.error().text)
    say(self, env::log_level::warning, "cannot be disarmed: " + done.error().text);
  state.core->cannot_disarm(env::now_of(self));
}

void carry_out_one(keeper_actor* self, const guard::renew& r) {
  auto c = command::from_node(self->state.set.self, r.what);
  auto over = [self](bool taken) { carry_out(self, self->state.core->renewed(env::now_of(self), taken)); };
  // No time-out: the desk follows it to its outcome. One that comes late feeds nobody.
  self->request(self->state.set.ledger, caf::infinite, cluster::submit{"watchdog", std::move(c)})
      .then([over](const cluster::told_outcome& told) { over(told.answer.refused == refusal::none); },
            [over](const caf::error&) { over(false); });
}

void carry_out_one(keeper_actor* self, const guard::look&) {
  auto& state = self->state;
  if (!state.executor) return;
  self->request(state.executor, caf::infinite, resource::ask_executor{})
      .then(
          [self](const resource::executor_activity& told) {
            std::set<guard::instance> all;
            for (const auto& what : told.stopped_alone) all.emplace(what.resource, what.ordinal);
            carry_out(self, self->state.core->stopped(env::now_of(self), all));
          },
          [](const caf::error&) {}); // it has crashed: a new session is about to come
}

void report_lease(keeper_actor* self) {
  auto& state = self->state;
  state.reported_lease = state.core->has_requested_lease();
  if (state.executor) self->send(state.executor, resource::lease_requested{state.reported_lease});
}

void carry_out(keeper_actor* self, const guard::outputs& all) {
  if (self->state.reported_lease != self->state.core->has_requested_lease()) report_lease(self);
  for (const auto& each : all) std::visit([self](const auto& one) { carry_out_one(self, one); }, each);
  self->state.alarm.set(self, self->state.core->next_deadline());
}

} // namespace

caf::behavior keeper(keeper_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     keeper_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/watchdog", "watchdog's guard");
  state.env = env;
  state.core = std::make_unique<guard>(set.self, set.bugs);
  state.set = std::move(set);
  self->send(state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  return {
      [=](const cluster::state_is& s) { carry_out(self, self->state.core->whole(env::now_of(self), *s.whole)); },
      [=](const cluster::state_changed& c) { carry_out(self, self->state.core->changed(env::now_of(self), *c.what)); },
      [=](const cluster::leader_is&) {},
      [=](const own_session& s) {
        self->state.executor = s.executor;
        carry_out(self, self->state.core->session_is(env::now_of(self), s.session));
        report_lease(self); // either actor may have restarted
      },
      [=](const let_go&) { carry_out(self, self->state.core->let_go()); },
      [=](const let_go_if_unleased&) { carry_out(self, self->state.core->let_go_if_unleased()); },
      [=](const withdraw_lease&) { carry_out(self, self->state.core->withdraw_lease(env::now_of(self))); },
      [=](const stopped& s) { carry_out(self, self->state.core->stopped(env::now_of(self), s.instances)); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) carry_out(self, self->state.core->tick(env::now_of(self)));
      },
  };
}

} // namespace troupe::watchdog
