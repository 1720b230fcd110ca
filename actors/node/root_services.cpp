// The actors that follow the ledger. They hold no facts, so one that crashed is started again and begins with the state.
#include "actors/address/hook_subjects.hpp"
#include "actors/alerts/alerts.hpp"
#include "actors/attributes/attributes.hpp"
#include "actors/detector/detector.hpp"
#include "actors/env/plant.hpp"
#include "actors/fencing/fencing.hpp"
#include "actors/node/root.hpp"
#include "actors/node/root_hooks.hpp"
#include "actors/node/root_overrides.hpp"
#include "actors/operations/coordinator.hpp"
#include "actors/resource/executor.hpp"
#include "actors/supervisor/director.hpp"
#include "actors/supervisor/upgrade/level_raiser.hpp"
#include "actors/tracking/tracking.hpp"
#include "actors/watchdog/watchdog.hpp"

#include <fmt/format.h>

namespace troupe::node {

namespace {

const char* name_of(service which) {
  switch (which) {
  case service::detector: return "detector";
  case service::attributes: return "attribute manager";
  case service::executor: return "executor";
  case service::fencing: return "fencing";
  case service::alerts: return "alert sender";
  case service::watchdog: return "watchdog";
  case service::director: return "director";
  case service::coordinator: return "operation coordinator";
  case service::tracking: return "address tracking";
  case service::hooks: return "hook runner";
  case service::level_raiser: return "level raiser";
  }
  return "";
}

caf::actor spawn_detector(root_actor* self) {
  auto& state = self->state;
  detector::settings s;
  s.self = state.options.name;
  for (auto& seed : state.options.seeds) s.seeds.push_back(seed.name);
  s.links = state.links;
  s.replica = state.replica;
  s.ledger = state.ledger;
  s.root = caf::actor_cast<caf::actor>(self);
  return self->spawn<caf::monitored>(detector::detector, state.env, state.directory, std::move(s));
}

caf::actor spawn_attributes(root_actor* self) {
  auto& state = self->state;
  return self->spawn<caf::monitored>(attributes::attributes, state.directory, state.options.name, state.ledger,
                                     state.env->planted(plant::ignore_dampening));
}

caf::actor spawn_executor(root_actor* self) {
  auto& state = self->state;
  state.executor_ready = false;
  resource::executor_settings s;
  s.self = state.options.name;
  s.timers = conf::timers_of(state.formed->configuration);
  s.ledger = state.ledger;
  s.replica = state.replica;
  s.root = caf::actor_cast<caf::actor>(self);
  s.agents = state.options.resource_agents;
  s.gate = state.options.unit_gate;
  s.links = state.links;
  s.address_bugs = {.lapses_early = state.env->planted(plant::lapse_early),
                    .needs_no_grants = state.env->planted(plant::lease_without_grants),
                    .keeps_freed_addresses = state.env->planted(plant::keep_freed_address),
                    .gates_in_maintenance = state.env->planted(plant::gate_in_maintenance),
                    .skips_announcements = state.env->planted(plant::skip_announcements),
                    .leaves_removed = state.env->planted(plant::leave_address_removed),
                    .never_lapses = state.env->planted(plant::never_lapse),
                    .never_confirms_expiry = state.env->planted(plant::never_confirm_expiry),
                    .needs_all_grants = state.env->planted(plant::lease_needs_all_voters),
                    .never_stands_in = state.env->planted(plant::never_stand_in),
                    .stands_in_unasked = state.env->planted(plant::stand_in_unasked),
                    .never_yields = state.env->planted(plant::never_yield)};
  s.acts_of_any_session = state.env->planted(plant::acts_from_log);
  s.ignores_limit = state.env->planted(plant::ignore_max_operations);
  s.at_once = std::max(state.options.sizes.least_operations, state.options.operations_at_once);
  return self->spawn<caf::monitored>(resource::executor, state.env, state.directory, std::move(s));
}

caf::actor spawn_fencing(root_actor* self) {
  auto& state = self->state;
  fencing::fencing_settings s;
  s.self = state.options.name;
  s.ledger = state.ledger;
  s.replica = state.replica;
  s.agents = state.options.fence_agents;
  s.trusts_failures = state.env->planted(plant::failed_is_off);
  s.retries_out_of_turn = state.env->planted(plant::retry_out_of_turn);
  s.takes_first_turn = state.env->planted(plant::both_fence_at_once);
  s.fences_late = state.env->planted(plant::pair_fences_late);
  s.swaps_turns = state.env->planted(plant::swap_turns_at_restart);
  s.waits_out_silence = state.env->planted(plant::wait_out_silence);
  s.stops_before_proof = state.env->planted(plant::stop_before_proof);
  s.blames_every_off = state.env->planted(plant::blame_every_off_plug);
  s.asks_nobody = state.env->planted(plant::let_in_unasked);
  return self->spawn<caf::monitored>(fencing::fencing, state.env, state.directory, std::move(s));
}

caf::actor spawn_watchdog(root_actor* self) {
  auto& state = self->state;
  watchdog::planted_bugs bugs{.ignores_close = state.env->planted(plant::ignore_watchdog_close),
                              .ignores_nowayout = state.env->planted(plant::ignore_nowayout),
                              .keeps_lease = state.env->planted(plant::disarm_under_lease),
                              .ignores_migration = state.env->planted(plant::disarm_during_migration),
                              .ignores_voters = state.env->planted(plant::lease_with_two_voters)};
  return self->spawn<caf::monitored>(watchdog::keeper, state.env, state.directory,
                                     watchdog::keeper_settings{state.options.name, state.ledger, bugs});
}

caf::actor spawn_alerts(root_actor* self) {
  auto& state = self->state;
  const auto& here = state.options.resource_agents;
  return self->spawn<caf::monitored>(
      alerts::alerts, state.env, state.directory,
      alerts::alerts_settings{state.options.name, state.ledger, state.replica,
                              {here.commands, here.control, here.variables}, state.options.local_secrets});
}

void tell_alerts(root_actor* self) {
  if (auto whom = find_service(self, service::alerts))
    self->send(whom, alerts::own_state{own_addresses_of(self), self->state.hooks.failures});
}

caf::actor spawn_tracking(root_actor* self) {
  auto& state = self->state;
  tracking::tracking_settings s{state.options.name, state.ledger,
                                agents::base_environment(state.options.resource_agents.variables),
                                caf::actor_cast<caf::actor_addr>(self)};
  return self->spawn<caf::monitored>(tracking::tracking, state.env, state.directory, std::move(s));
}

void tell_tracking_of_session(root_actor* self) {
  auto whom = find_service(self, service::tracking);
  if (whom && self->state.session) self->send(whom, tracking::own_session{*self->state.session});
}

caf::actor spawn_director(root_actor* self) {
  auto& state = self->state;
  supervisor::director_settings s;
  s.self = state.options.name;
  s.ledger = state.ledger;
  s.replica = state.replica;
  s.detector = find_service(self, service::detector);
  s.just_started = !state.session;
  return self->spawn<caf::monitored>(supervisor::director, state.env, state.directory, std::move(s));
}

caf::actor spawn_coordinator(root_actor* self) {
  auto& state = self->state;
  operations::evaluator_parts parts{state.options.name, state.ledger,    state.replica, caf::actor_cast<caf::actor>(state.peers),
                                    state.directory,    "node/coordinator"};
  return self->spawn<caf::monitored>(operations::coordinator, state.env, std::move(parts));
}

caf::actor spawn_level_raiser(root_actor* self) {
  auto& state = self->state;
  supervisor::level_raiser_settings s{state.options.name, state.ledger, state.replica,
                                      state.options.sizes.raise_level_after};
  return self->spawn<caf::monitored>(supervisor::level_raiser, state.env, state.directory, std::move(s));
}

void tell_of_detector(root_actor* self) {
  auto fences = find_service(self, service::fencing);
  if (auto sees = find_service(self, service::detector); fences && sees) self->send(fences, fencing::follow_detector{sees});
}

void start(root_actor* self, service which) {
  auto& made = self->state.services[which];
  switch (which) {
  case service::detector: made = spawn_detector(self); break;
  case service::attributes: made = spawn_attributes(self); break;
  case service::executor: made = spawn_executor(self); break;
  case service::fencing: made = spawn_fencing(self); break;
  case service::alerts: made = spawn_alerts(self); break;
  case service::watchdog: made = spawn_watchdog(self); break;
  case service::director: made = spawn_director(self); break;
  case service::coordinator: made = spawn_coordinator(self); break;
  case service::tracking: made = spawn_tracking(self); break;
  case service::hooks: made = spawn_hooks(self, static_cast<bool>(made)); break;
  case service::level_raiser: made = spawn_level_raiser(self); break;
  }
  if (which == service::detector || which == service::fencing) tell_of_detector(self);
  if (which == service::alerts) tell_alerts(self);
}

void stop(root_actor* self, service which) {
  auto found = self->state.services.extract(which);
  if (found.empty()) return;
  self->state.stopped.push_back(found.mapped().address());
  self->send_exit(found.mapped(), caf::exit_reason::user_shutdown);
}

// A new executor does not know which acts the last one has done: the node joins anew and looks at everything. So it does
// with a new guard of the watchdog, which may arm it in a new session only. A director
// watches the detector: it is started again with it.
void restart(root_actor* self, service which) {
  start(self, which);
  if (which == service::executor) self->send(find_service(self, which), self->state.track_results);
  if (which == service::executor) rejoin(self, "the executor crashed");
  if (which == service::watchdog) rejoin(self, "the watchdog component crashed");
  tell_session(self);
  if (which != service::detector || !self->state.leads) return;
  stop(self, service::director);
  start(self, service::director);
}

} // namespace

caf::actor find_service(const root_actor* self, service which) {
  auto found = self->state.services.find(which);
  return found == self->state.services.end() ? caf::actor{} : found->second;
}

void start_services(root_actor* self) {
  auto& state = self->state;
  for (auto which : {service::detector, service::attributes, service::executor, service::fencing, service::watchdog}) {
    // Without a session, fencing only reads the power status and takes confirmations, which an election may need.
    const bool acts = which != service::detector && which != service::fencing;
    if (state.services.contains(which) || (acts && is_importing(state))) continue;
    if (which != service::watchdog || state.env->watchdog != nullptr) start(self, which);
  }
}

void stop_deciding(root_actor* self) {
  self->state.leads = false;
  stop(self, service::director);
  stop(self, service::coordinator);
  stop(self, service::fencing);
  stop(self, service::level_raiser);
}

void on_leadership(root_actor* self, const cluster::leader_is& l) {
  auto& state = self->state;
  if (std::exchange(state.leads, l.ours) == l.ours) return;
  l.ours ? start(self, service::director) : stop(self, service::director);
  start_coordinator(self);
}

void start_coordinator(root_actor* self) {
  auto& state = self->state;
  bool wanted = state.leads && state.has_operations;
  if (wanted == state.services.contains(service::coordinator)) return;
  wanted ? start(self, service::coordinator) : stop(self, service::coordinator);
}

void start_level_raiser(root_actor* self, std::uint32_t level) {
  const bool wanted = level < known_level;
  if (wanted == self->state.services.contains(service::level_raiser)) return;
  wanted ? start(self, service::level_raiser) : stop(self, service::level_raiser);
}

void start_alerts(root_actor* self) {
  auto& state = self->state;
  bool wanted = !state.configuration->alerts.empty();
  if (wanted == state.services.contains(service::alerts)) return;
  wanted ? start(self, service::alerts) : stop(self, service::alerts);
}

void start_tracking(root_actor* self) {
  auto& state = self->state;
  bool wanted = state.configuration && tracking::is_needed(*state.configuration, state.options.name, *state.env);
  if (wanted == state.services.contains(service::tracking)) return;
  wanted ? start(self, service::tracking) : stop(self, service::tracking);
  tell_tracking_of_session(self);
}

void start_hooks(root_actor* self) {
  auto& state = self->state;
  if (!state.configuration) return;
  tell_alerts(self);
  const bool runs = state.services.contains(service::hooks);
  const bool wanted = address::has_hooks(*state.configuration, state.options.name) || (runs && state.hooks.is_needed);
  if (wanted != runs) wanted ? start(self, service::hooks) : stop(self, service::hooks);
}

void on_track_results(root_actor* self, const address::local_results& results) {
  self->state.track_results = results;
  if (auto executor = find_service(self, service::executor)) self->send(executor, results);
  tell_hooks(self, results);
  tell_alerts(self);
}

void on_address_status(root_actor* self, const address::local_status& status) {
  self->state.addresses = status;
  tell_hooks(self, status);
  tell_alerts(self);
}

void tell_session(root_actor* self) {
  auto& state = self->state;
  if (!state.session) return;
  if (auto whom = find_service(self, service::detector)) self->send(whom, detector::joined_as{*state.session});
  if (auto whom = find_service(self, service::executor)) self->send(whom, resource::session_is{*state.session});
  if (auto whom = find_service(self, service::fencing)) self->send(whom, fencing::own_session{*state.session});
  if (auto whom = find_service(self, service::watchdog)) self->send(whom, watchdog::own_session{*state.session, find_service(self, service::executor)});
  tell_tracking_of_session(self);
}

void stop_cluster(root_actor* self) {
  auto& state = self->state;
  stop(self, service::hooks);
  stop(self, service::level_raiser);
  state.addresses = {};
  state.hooks = {};
  for (auto which : {service::tracking, service::alerts, service::coordinator, service::director, service::watchdog,
                     service::fencing, service::executor, service::attributes, service::detector})
    stop(self, which);
  for (auto* core : {&state.ledger, &state.replica}) {
    state.stopped.push_back(core->address());
    self->send_exit(*core, caf::exit_reason::user_shutdown);
    *core = nullptr;
  }
  state.leads = state.has_operations = state.stands = state.join_sent = state.executor_ready = false;
  state.session.reset();
  state.self.reset();
  state.configuration.reset();
  state.superseded_by.reset();
  state.kept_out.clear();
  state.import_status.clear();
}

bool on_service_end(root_actor* self, const caf::down_msg& down) {
  auto& state = self->state;
  for (auto& [which, child] : state.services) {
    if (child.address() != down.source) continue;
    auto why = fmt::format("the {} component stopped: {}", name_of(which), self->system().render(down.reason));
    auto now = env::now_of(self);
    std::erase_if(state.restarts, [&](instant at) { return at + restart_window < now; });
    if (state.restarts.size() >= max_restarts)
      return give_up(self, why + ". Exiting after too many restarts.", kind_of_exit(down)), true;
    state.restarts.push_back(now);
    say(self, env::log_level::error, why + ". Restarting it.", kind_of_exit(down));
    restart(self, which);
    return true;
  }
  return std::erase(state.stopped, down.source) > 0; // also if it crashed on its way out
}

} // namespace troupe::node
