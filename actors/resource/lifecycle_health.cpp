// The health check that follows a successful agent call. It can only turn that success into a generic error. It
// therefore never makes a resource count as stopped, and never bans a node as exit codes 2 to 6 do.
//
// It follows each monitor of a ready instance. It is also part of a debug start.
#include "actors/resource/lifecycle.hpp"
#include "agents/health/check.hpp"
#include "messages/actions.hpp"

#include <fmt/format.h>

namespace troupe::resource {

const config::health_check* lifecycle::health_check_after(const calling& c, const agents::outcome& of_agent) const {
  if (!wanted_.how || !wanted_.how->definition->check) return nullptr;
  auto role = config::role::started;
  if (const auto* act = std::get_if<act_job>(&c.what)) {
    bool debug = wanted_.act && wanted_.act->debug != command::debug_mode::none;
    if (!debug || act->action != config::action::start || !of_action(of_agent, {}, {}).good) return nullptr;
  } else {
    role = checks_.role();
    if (is_unready() && !check_.answered) return nullptr;
    if (!std::holds_alternative<monitor_job>(c.what) || !of_monitor(of_agent, {}, {}, role).good) return nullptr;
  }
  return check_in_role(role);
}

// Each attempt has its own scope: a timeout kills the scope, and that of a start contains the service.
void lifecycle::call_health_check(instant now, effects& out) {
  auto& c = std::get<calling>(state_);
  c.scope.scope = fmt::format("check-{}.{}.{}", wanted_.session.value, series_, ++last_scope_);
  // The call for a systemd unit has no environment.
  c.call.call.environment.merge(agents::base_environment(here_.where.variables));
  auto run =
      agents::health::program_for(c.health->check, {here_.self.text, c.health->address}, c.call.call.environment);
  if (!std::holds_alternative<monitor_job>(c.what))
    run.timeout = std::min(run.timeout, std::max(c.until - now, shortest_health_attempt));
  c.call.call.timeout = run.timeout; // for the report of a timeout
  out.push_back(run_program{next_call(), c.scope, std::move(run)});
}

std::optional<agents::outcome> lifecycle::checked_answer_of(calling& c, const agents::outcome& how, instant now) {
  if (std::holds_alternative<check_job>(c.what)) return how;
  // The check is looked up for each attempt, so a corrected configuration also helps a start that is waiting.
  auto next_attempt = [&](agents::outcome of_agent) -> std::optional<agents::outcome> {
    const auto* check = health_check_after(c, of_agent);
    if (check == nullptr) return of_agent;
    c.health = health_attempt{*check, wanted_.how->address, std::move(of_agent)};
    return std::nullopt;
  };
  if (!c.health) {
    auto of_agent = answer_of(c, how, now);
    return of_agent ? next_attempt(std::move(*of_agent)) : std::nullopt;
  }
  if (c.health->failure) return unit_was_read_again(c, *c.health->failure, how, now);
  auto failed = agents::health::failure_in(c.health->check, how);
  if (!failed) return c.health->of_agent;
  bool action = std::holds_alternative<act_job>(c.what);
  if (action && failed->can_retry && now + health_retry_pause < c.until) {
    c.again = now + health_retry_pause;
    return next_attempt(c.health->of_agent);
  }
  agents::exited failure{exit_generic, failed->timed_out && !action, failed->output,
                         std::string(agents::ocf::exit_reason_prefix) + failed->cause + "\n"};
  return action ? failure : read_unit_again(c, failure, now);
}

// systemd may have restarted the unit while the check ran. Returns the failure if there is no unit to read.
std::optional<agents::outcome> lifecycle::read_unit_again(calling& c, agents::exited failure, instant now) {
  if (!c.call.unit || !c.health || !wanted_.how) return failure;
  c.call.unit.emplace(agents::systemd::action::monitor, wanted_.how->definition->agent.type, wanted_.how->units);
  c.scope = scope_of(c.what);
  c.until = std::max(c.until, now + c.health->check.timeout); // the check may have used the monitor's time
  c.health->failure = std::move(failure);
  return std::nullopt;
}

std::optional<agents::outcome> lifecycle::unit_was_read_again(calling& c, agents::exited failure,
                                                              const agents::outcome& how, instant now) {
  const auto of_unit = answer_of(c, how, now);
  if (!of_unit) return std::nullopt;
  if (!of_action(*of_unit, {}, {}).good) c.health.reset(); // a unit that is not active gets no time to become ready
  if (c.failure) failure.output += c.failure->output;      // its journal
  return failure;
}

} // namespace troupe::resource
