// A program that the host cannot launch, for lack of memory, processes or space, says nothing about the resource.
// The launch is repeated, and the time does not count towards the operation's timeout. The operation fails only after
// `launch_patience`, and only if something waits for it. Of a stop, that leads to fencing.
#include "actors/cluster/readiness.hpp"
#include "actors/resource/host_watch.hpp"
#include "actors/resource/lifecycle.hpp"
#include "messages/actions.hpp"

namespace troupe::resource {

bool lifecycle::retries_launch(const calling& c, instant now) const {
  const auto* lone = std::get_if<lone_job>(&c.what);
  if (c.failure || std::holds_alternative<glance_job>(c.what) || std::holds_alternative<pulse_job>(c.what) ||
      (lone != nullptr && lone->looks))
    return false;                                               // their results are optional
  if (std::holds_alternative<notice_job>(c.what)) return false; // a failover on other nodes may wait for it
  if (now < c.blocked_since.value_or(now) + launch_patience) return true;
  if (std::holds_alternative<monitor_job>(c.what))
    return !checks_.suspects_crash() && listens_.ended != agents::generation::original;
  if (const auto* probe = std::get_if<probe_job>(&c.what)) return probe->held || !wanted_.soon;
  if (std::holds_alternative<check_job>(c.what))
    return !wanted_.watch || !cluster::action_of(wanted_.watch->check_after);
  return std::holds_alternative<reload_job>(c.what);
}

bool lifecycle::retry_launch(calling& c, const agents::outcome& how, instant now, effects& out) const {
  const auto error = host_fault_in(how);
  if (!error) {
    c.launched = c.launched || !missing(how);
    c.blocked_since.reset();
    return false;
  }
  out.emplace_back(launch_failed{*error});
  if (!retries_launch(c, now)) return false;
  if (!c.blocked_since) c.blocked_since = now;
  c.again = now + launch_retry_pause;
  c.until += launch_retry_pause;
  return true;
}

// Nothing runs during the pause between two launches, so a call that is no longer wanted ends at once.
void lifecycle::cancel_blocked_call(instant now, effects& out) {
  const auto* c = std::get_if<calling>(&state_);
  if (c == nullptr || !c->blocked_since || !c->again) return;
  const auto* act = std::get_if<act_job>(&c->what);
  const auto& open = wanted_.act;
  const bool withdrawn = act != nullptr && brings_up(act->action) && !c->launched && open && open->withdrawn;
  const bool overtaken = (std::holds_alternative<reload_job>(c->what) && !wanted_.reload) ||
                         (std::holds_alternative<probe_job>(c->what) && !wanted_.probe);
  if (!withdrawn && !overtaken) return;
  state_ = resting{};
  rest(now, out);
}

} // namespace troupe::resource
