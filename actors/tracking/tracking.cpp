#include "actors/tracking/tracking.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/plant_hooks.hpp"
#include "agents/health/check.hpp"

#include <fmt/format.h>

namespace troupe::tracking {

struct check_exited {
  due_check what;
  agents::outcome how;
  bool slice_ended = false;
};
struct links_inspected {
  result<agents::address::survey> found;
};
struct link_event {};

} // namespace troupe::tracking

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::tracking::check_exited)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::tracking::links_inspected)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::tracking::link_event)

namespace troupe::tracking {

namespace actor_detail {

// For callbacks on other threads. Returns false when the actor is gone.
template <class Message>
bool notify(const caf::actor_addr& whom, Message message) {
  auto alive = caf::actor_cast<caf::actor>(whom);
  if (alive) caf::anon_send(alive, std::move(message));
  return static_cast<bool>(alive);
}

std::string slice_of(const due_check& c) {
  return fmt::format("{}{:016x}", check_slices, c.id.value);
}

// All runs use one scope. The runner refuses it while an earlier run cannot be killed, so those do not pile up.
void run_check(tracking_actor* self, const due_check& c) {
  auto& state = self->state;
  auto program = agents::health::program_for(c.check, {state.set.self.text, state.address}, state.set.variables);
  state.env->processes.run({slice_of(c), "check"}, std::move(program),
                           [here = caf::actor_cast<caf::actor_addr>(self), c](agents::outcome how) {
                             notify(here, check_exited{c, std::move(how)});
                           });
}

void on_check_exit(tracking_actor* self, const check_exited& e) {
  if (!e.what.check.command.empty() && !e.slice_ended) // a command may have left children, which occupy the scope
    return self->state.env->processes.end_slice(
        slice_of(e.what), duration{}, [here = caf::actor_cast<caf::actor_addr>(self), e](const agents::outcome&) {
          notify(here, check_exited{e.what, e.how, true});
        });
  const auto failed = agents::health::failure_in(e.what.check, e.how);
  self->state.core.check_ended(e.what.id, failed ? std::optional(failed->cause) : std::nullopt);
}

void inspect_links(tracking_actor* self, instant now) {
  auto& state = self->state;
  auto question = state.core.start_inspection(now);
  if (!question) return;
  if (state.env->addresses == nullptr) return state.core.inspection_unsupported();
  state.env->addresses->inspect(std::move(*question),
                                [here = caf::actor_cast<caf::actor_addr>(self)](result<agents::address::survey> found) {
                                  notify(here, links_inspected{std::move(found)});
                                });
}

void on_inspected(tracking_actor* self, const links_inspected& i) {
  auto& state = self->state;
  const auto error = i.found ? std::string{} : i.found.error().text;
  if (std::exchange(state.inspection_error, error) != error && !error.empty())
    state.env->log.write(env::log_level::debug, "tracking", "cannot read the network interfaces: " + error);
  state.core.inspection_ended(i.found, env::now_of(self));
}

void log_changes(tracking_state& state, const address::tracking_results& next) {
  const auto& before = state.reporter.logged().conditions;
  for (const auto& each : next.conditions) {
    const auto old = std::ranges::lower_bound(before, each.id, {}, &address::condition_result::id);
    const auto old_cause = old != before.end() && old->id == each.id ? old->cause : std::string{};
    if (!each.cause.empty() && each.cause != old_cause)
      state.env->log.write(env::log_level::warning, "tracking", each.cause);
    if (each.is == address::verdict::holds && !old_cause.empty())
      state.env->log.write(env::log_level::info, "tracking", "warning cleared: " + old_cause);
  }
}

void advance(tracking_actor* self);

void report(tracking_actor* self, instant now) {
  auto& state = self->state;
  auto results = state.core.results(now);
  if (state.env->plants) state.env->plants->before_track_report(results);
  auto next = state.reporter.next(std::move(results), now);
  if (!next) return;
  log_changes(state, std::get<address::tracking_results>(next->what));
  command::command c;
  c.from.why = reason::result;
  c.from.by.node = state.set.self;
  c.what = std::move(*next);
  const auto answered = [self](std::optional<outcome> answer) {
    self->state.reporter.answered(answer, env::now_of(self));
    advance(self);
  };
  self->request(state.set.ledger, caf::infinite, cluster::submit{"tracking", std::move(c)})
      .then([answered](const cluster::told_outcome& told) { answered(told.answer); },
            [answered](const caf::error&) { answered(std::nullopt); });
}

void advance(tracking_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  // Before the join, the configuration may be an old one from the log, whose commands must not run.
  if (state.configured && state.reporter.has_joined())
    state.core.configure(*std::exchange(state.configured, std::nullopt), state.reporter.logged(), now);
  inspect_links(self, now);
  for (const auto& c : state.core.start_checks(now)) run_check(self, c);
  report(self, now);
  state.alarm.set(self, state.core.next_deadline(now));
  state.alarm.set(self, state.reporter.next_deadline());
}

void configure(tracking_state& state, const config::cluster& c) {
  auto& conditions = state.configured.emplace();
  for (const auto* r : cluster::tracked_on(c, state.set.self))
    for (auto& each : cluster::conditions_of(*r)) conditions.push_back(std::move(each));
  for (const auto& n : c.nodes)
    if (n.name == state.set.self && !n.addresses.empty()) state.address = n.addresses.front().host;
}

void follow(tracking_state& state, const cluster::delta& d) {
  state.reporter.take(d);
  for (const auto& each : d.changes)
    if (const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&each); c != nullptr && c->now)
      configure(state, c->now->value.value);
}

} // namespace actor_detail

bool is_needed(const config::cluster& c, const node_name& node, const env::environment& env) {
  return std::ranges::any_of(cluster::tracked_on(c, node), [&](const config::resource* r) {
    return env.addresses != nullptr || config::is_address(*r);
  });
}

caf::behavior tracking(tracking_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       tracking_settings set) {
  using namespace actor_detail;
  self->publish(directory, "node/tracking", "tracking");
  self->state.env = env;
  self->state.reporter = result_reporter(set.self);
  self->state.set = std::move(set);
  self->send(self->state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  if (env->addresses != nullptr)
    env->addresses->watch([here = caf::actor_cast<caf::actor_addr>(self)] { return notify(here, link_event{}); });
  return {
      [=](const cluster::state_is& s) {
        self->state.reporter.take(*s.whole);
        configure(self->state, s.whole->config().value);
        advance(self);
      },
      [=](const cluster::state_changed& s) { follow(self->state, *s.what), advance(self); },
      [=](const cluster::leader_is&) {},
      [=](const own_session& s) { self->state.reporter.session_is(s.session), advance(self); },
      [=](const check_exited& e) { on_check_exit(self, e), advance(self); },
      [=](const links_inspected& i) { on_inspected(self, i), advance(self); },
      [=](link_event) { self->state.core.links_changed(), advance(self); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) advance(self);
      },
  };
}

} // namespace troupe::tracking
