// The wait for the health check of an instance that is not ready (actors/cluster/readiness.hpp).
//
// Each attempt is a job of its own, which any other job may interrupt. Between attempts the instance has no turn, and
// its monitors call only the agent. The deadline is that of the start or promotion. A new daemon, and any other wait,
// allow the whole timeout.
#include "actors/cluster/readiness.hpp"
#include "actors/resource/call_details.hpp"
#include "actors/resource/lifecycle.hpp"
#include "agents/health/check.hpp"

namespace troupe::resource {

void lifecycle::follow_check_wait(bool other_session, instant now) {
  if (other_session) check_.answered = false;
  if (!wanted_.watch || !wanted_.how) return;
  const auto& watch = *wanted_.watch;
  const auto action = cluster::action_of(watch.check_after);
  const auto action_time = std::exchange(action_time_, {});
  if (!is_unready()) return;
  const auto timeout = first_timeout(*wanted_.how->definition, action.value_or(config::action::start));
  if (watch.check_wait != check_.wait) {
    const auto [since, until] = action && action_time ? *action_time : std::pair{now, now + timeout};
    check_ = {watch.check_wait, since, until, now};
  }
  if (std::exchange(check_.maintained, watch.maintained) && !watch.maintained) check_.until = now + timeout;
}

std::optional<instant> lifecycle::next_check() const {
  return is_unready() && !check_.answered ? std::optional(check_.due) : std::nullopt;
}

const config::health_check* lifecycle::check_in_role(config::role role) const {
  if (!wanted_.how) return nullptr;
  const auto& defined = *wanted_.how->definition;
  return defined.check && cluster::has_check(defined, role) ? &*defined.check : nullptr;
}

void lifecycle::begin_check(const check_job& j, instant now, effects& out) {
  const auto* check = check_in_role(checks_.role());
  if (check == nullptr || !wanted_.how) { // it was removed from the configuration
    end_check_wait({.result = command::check_result::passed}, now, out);
    return rest(now, out);
  }
  const auto& how = *wanted_.how;
  const auto action = checks_.role() == config::role::promoted ? config::action::promote : config::action::start;
  calling c{j, {slice_of(what_), {}}, call_for(here_, what_, how, action)}; // for the agent's environment
  c.call.unit.reset();
  c.until = check_.maintained ? now + check->timeout : check_.until;
  c.health = health_attempt{*check, how.address, agents::exited{}};
  state_ = std::move(c);
  call(now, out);
}

void lifecycle::judge(const calling& c, const check_job&, const agents::outcome& how, instant now, effects& out) {
  const auto failed = c.health ? agents::health::failure_in(c.health->check, how) : std::nullopt;
  if (!failed) return end_check_wait({.result = command::check_result::passed}, now, out);
  check_.due = now + health_retry_pause;
  if (!check_.maintained && (!failed->can_retry || check_.due >= check_.until)) {
    auto details = details_of(agents::exited{exit_generic, false, failed->output, {}}, {}, true);
    return end_check_wait(
        {.result = command::check_result::failed, .exit_code = exit_generic, .note = failed->cause, .call = details},
        now, out);
  }
  if (std::exchange(check_.failed_once, true) || !wanted_.watch) return;
  out.emplace_back(tell{command::checked{what_.resource, what_.ordinal, check_.wait, wanted_.watch->check_after,
                                         command::check_result::pending, 0, failed->cause}});
}

// Unless a start or a promotion is waiting, a failure counts as one of the most frequent monitor.
void lifecycle::end_check_wait(command::checked result, instant now, effects& out) {
  if (!wanted_.watch) return;
  result.resource = what_.resource;
  result.ordinal = what_.ordinal;
  result.wait = check_.wait;
  result.after = wanted_.watch->check_after;
  const auto& monitors = checks_.definition()->monitors;
  const auto first = std::ranges::find_if(
      monitors, [&](const auto& m) { return m.only_in.value_or(checks_.role()) == checks_.role(); });
  if (first != monitors.end() && !cluster::action_of(result.after)) result.on_fail = first->on_fail;
  if (result.on_fail == config::consequence::ignore) result.result = command::check_result::passed;
  if (result.result == command::check_result::failed) checks_.told_unhealthy();
  result.call.end = command::call_end::exited;
  result.call.elapsed = std::chrono::floor<std::chrono::milliseconds>(now - check_.since);
  check_.answered = true;
  ready_invocations_ = invocations_;
  out.emplace_back(tell{std::move(result)});
}

// The unit is active and fails its check, but systemd has started it again since it was last ready.
bool lifecycle::is_warming_after_restart(const calling& c, const verdict& v) const {
  return c.health && !v.good && invocations_ != ready_invocations_ && wanted_.watch && wanted_.watch->healthy &&
         !wanted_.watch->maintained;
}

} // namespace troupe::resource
