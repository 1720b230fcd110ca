// The other half of the lifecycle: what follows from how a call ended.
#include "actors/resource/call_details.hpp"
#include "actors/resource/lifecycle.hpp"
#include "agents/text.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::resource {

using command::act_end;
using command::finding;

// Of a unit systemd's word must be had: without systemctl nothing is known.
static bool lacks_agent(const agent_call& call, const agents::outcome& how) {
  return !call.unit && missing(how);
}

// There is nothing here that could run, by the agent's own word.
static bool finds_nothing(const agent_call& call, const agents::outcome& how) {
  auto said = answer(how);
  return lacks_agent(call, how) || (said && agents::ocf::cannot_run(*said));
}

static bool is_late(const agents::outcome& how) {
  auto* end = std::get_if<agents::exited>(&how);
  return end && end->timed_out;
}

// It can do nothing here, whatever it is asked.
static bool refuses(const agent_call& call, const agents::outcome& how) {
  auto said = answer(how);
  return lacks_agent(call, how) || (said && agents::ocf::reach_of(*said) == agents::ocf::reach::node);
}

static std::string_view output_of(const agents::outcome& how) {
  auto* end = std::get_if<agents::exited>(&how);
  return end ? std::string_view(end->output) : std::string_view();
}

// A background probe asks whether anything runs, not whether it is healthy.
static probe_verdict of_background_probe(const agent_call& call, const agents::outcome& how) {
  return call.unit && call.unit->was_seen_alive() ? probe_verdict{finding::started, 0} : of_probe(how);
}

void lifecycle::judge(const calling& c, const probe_job& j, const agents::outcome& how, instant now, effects& out) {
  auto v = of_probe(how);
  if (ready_invocations_.empty()) ready_invocations_ = invocations_;
  details_ = details_of(how, now - since_, v.found == finding::failed);
  // Then what lives in its slice is all there can be of it; but a unit of systemd does not live there.
  if (!c.call.unit && finds_nothing(c.call, how) && !j.held) return look(j, {false, false, v.exit_code, {}}, out);
  if (v.found == finding::not_held && j.held) return empty(j, v.exit_code, out);
  probe_is_done(v.found, v.exit_code, out);
}

void lifecycle::judge(const calling& c, const glance_job&, const agents::outcome& how, instant, effects& out) {
  glanced_ = true;
  const auto v = of_background_probe(c.call, how);
  if (v.found == finding::started || v.found == finding::promoted)
    out.push_back(tell{command::probed{what_.resource, what_.ordinal, v.found, v.exit_code}});
}

void lifecycle::judge(const calling& c, const act_job& j, const agents::outcome& how, instant now, effects& out) {
  if (!is_late(how)) pulse_.felt(now);
  auto v = of_action(how, c.call.agent, c.call.call.timeout);
  details_ = details_of(how, now - since_, !v.good);
  if (std::holds_alternative<agents::stuck>(how)) return act_is_done(j, act_end::stuck, v, out);
  bool stop = j.action == config::action::stop;
  if (j.action == config::action::start) ready_invocations_ = invocations_;
  action_time_.reset();
  const bool has_unit_limit = c.call.unit && c.call.unit->time_limit() > duration{}; // no health check gets that long
  const auto until = has_unit_limit ? std::min(c.until, now + config::least_unit_timeout) : c.until;
  if (v.good && brings_up(j.action)) action_time_ = {c.until - c.call.call.timeout, until};
  if (j.action == config::action::start && !c.launched && host_fault_in(how) && !wanted_.arrives)
    return act_is_done(j, act_end::not_run, v, out);
  if (c.hands_over && !v.good && has(wanted_.level, feature::kept_guests)) {
    if (v.exit_code == 0) v.exit_code = exit_generic; // 0 would mean that it was withdrawn
    return act_is_done(j, act_end::not_run, v, out);  // the stop has not run, so the guest may still be healthy
  }
  // If the target was fenced meanwhile, the kernel would take a failed migration for a failed stop.
  if (c.hands_over && wanted_.how && (v.good || wanted_.to.empty())) return stop_what_has_left(j, now, out);
  if (v.good && stop) return empty(j, 0, out);
  if (stop && (not_started_ || wanted_.unseen) && refuses(c.call, how)) return look(j, std::move(v), out);
  if (j.action == config::action::start) {
    not_started_ = refuses(c.call, how) && answer(how) != exit_no_permission; // which may come in the middle
    if (finds_nothing(c.call, how))
      return c.call.unit ? act_is_done(j, act_end::not_run, v, out) : look(j, std::move(v), out);
  }
  act_is_done(j, v.good ? act_end::ok : act_end::failed, v, out);
}

void lifecycle::judge(const calling& c, const monitor_job& j, const agents::outcome& how, instant now, effects& out) {
  auto v = of_monitor(how, c.call.agent, c.call.call.timeout, checks_.role());
  if (c.health && v.good) ready_invocations_ = invocations_;
  is_ailing_ = !v.good;
  note_alive(since_); // the service may have hung during the call
  if (is_warming_after_restart(c, v)) {
    out.push_back(tell{command::checked{what_.resource, what_.ordinal, {}, command::check_after::unit_restart,
                                        command::check_result::pending, 0, v.note},
                       served_until_});
    v = {true, true, 0, {}};
  }
  if (auto told = checks_.answered(j.index, v, now)) {
    const auto& monitor = checks_.definition()->monitors[j.index];
    auto details = details_of(how, now - since_, !told->good);
    details.interval = std::chrono::floor<std::chrono::milliseconds>(monitor.interval);
    if (checks_.role() == config::role::promoted)
      details.expected_exit_code = static_cast<std::int32_t>(agents::ocf::code::running_promoted);
    out.push_back(tell{command::monitored{what_.resource, what_.ordinal, told->good, told->exit_code, told->note,
                                          monitor.on_fail, std::move(details)},
                       told->good ? std::nullopt : served_until_});
  }
  if (v.good && checks_.role() == config::role::promoted)
    if (auto report = replica_.primary_monitored(output_of(how), now)) out.push_back(tell{std::move(*report)});
  if (auto report = v.good ? replica_.copy_monitored(output_of(how), now) : std::nullopt)
    out.push_back(tell{std::move(*report)});
  hangs_ = checks_.hangs() && !c.call.unit && (hangs_ || is_late(how));
  if (is_late(how))
    pulse_.missed();
  else
    v.good ? pulse_.answers() : pulse_.felt(now);
}

void lifecycle::judge(const calling& c, const reload_job& j, const agents::outcome& how, instant now, effects& out) {
  auto v = of_action(how, c.call.agent, c.call.call.timeout);
  if (wanted_.reload) reloaded_ = j.definition;
  out.push_back(tell{command::reloaded{what_.resource, what_.ordinal, j.definition, v.good, v.exit_code, v.note,
                                       details_of(how, now - since_, !v.good)}});
}

void lifecycle::judge(const calling& c, const position_job&, const agents::outcome& how, instant now, effects& out) {
  if (auto report = replica_.position_ended(of_action(how, c.call.agent, c.call.call.timeout), output_of(how), now))
    out.push_back(tell{std::move(*report)});
}

// A unit of systemd is not killed.
void lifecycle::judge(const calling& c, const pulse_job&, const agents::outcome& how, instant now, effects&) {
  is_ailing_ = !of_monitor(how, c.call.agent, c.call.call.timeout, checks_.role()).good;
  note_alive(since_);
  if (is_late(how) && !c.call.unit)
    hangs_ = pulse_.missed();
  else
    pulse_.felt(now);
}

void lifecycle::judge(const calling&, const notice_job& j, const agents::outcome& how, instant now, effects& out) {
  if (!is_late(how)) pulse_.felt(now);
  told_ = j.what;
  if (wanted_.tell != j.what) return;
  // An agent that does not implement notifications has nothing to prepare.
  const auto said = answer(how);
  const bool failed = wanted_.round && wanted_.round->needs_result && j.what.stage == command::notice_stage::after &&
                      said != 0 && said != static_cast<std::int32_t>(agents::ocf::code::unimplemented);
  out.push_back(tell{command::notified{what_.resource, what_.ordinal, j.what.round, j.what.stage, failed}});
}

// There are agents that do not stop what is promoted.
void lifecycle::judge(const calling& c, const lone_job& j, const agents::outcome& how, instant now, effects& out) {
  if (j.looks) {
    auto found = of_background_probe(c.call, how).found;
    if (found == finding::started || found == finding::promoted)
      return begin(lone_job{found == finding::promoted}, now, out);
    lone_.reset();
    return out.push_back(lone_stop_ended{true, {}, false});
  }
  if (j.demotes) return begin(lone_job{}, now, out);
  auto v = of_action(how, c.call.agent, c.call.call.timeout);
  if (v.good) return empty(j, 0, out);
  lone_stop_is_done(false, v.note, out);
}

void lifecycle::listed(call_number number, const result<agents::living>& found, instant now, effects& out) {
  auto* l = std::get_if<looking>(&state_);
  if (number != last_call_ || !l) { // not heard any more; but what waited for it goes on
    if (number == last_call_) ended(number, agents::exited{}, now, out);
    return;
  }
  auto before = std::move(*l);
  state_ = resting{};
  bool empty = found && !std::binary_search(found->slices.begin(), found->slices.end(), slice_of(what_));
  auto& note = before.so_far.note;
  if (!found) note = agents::sentence(note + "; cannot list the resource's processes: " + found.error().text);
  if (auto* act = std::get_if<act_job>(&before.what)) {
    if (!empty)
      act_is_done(*act, act_end::failed, before.so_far, out);
    else if (act->action == config::action::start)
      act_is_done(*act, act_end::not_run, before.so_far, out);
    else
      act_is_done(*act, act_end::ok, {true, false, 0, agents::sentence("the resource was never started on this node: " + note)}, out);
  } else {
    probe_is_done(empty ? finding::not_held : finding::failed, before.so_far.exit_code, out);
  }
  rest(now, out);
}

void lifecycle::emptied(const emptying& e, const agents::outcome& how, effects& out) {
  auto* left = std::get_if<agents::stuck>(&how);
  auto note = left ? agents::sentence(left->what) : std::string{};
  if (auto* act = std::get_if<act_job>(&e.what))
    act_is_done(*act, left ? act_end::stuck : act_end::ok, {!left, true, left ? exit_generic : 0, note}, out);
  else if (std::holds_alternative<probe_job>(e.what))
    probe_is_done(left ? finding::failed : finding::not_held, e.exit_code, out);
  else
    lone_stop_is_done(!left, note, out);
}

// Reported only while the state still shows it open: a report that names a closed act is refused as a whole.
void lifecycle::act_is_done(const act_job& j, act_end end, const verdict& v, effects& out) {
  done_up_to_ = std::max(done_up_to_, j.id);
  if (!wanted_.act || wanted_.act->id != j.id) return;
  command::act_done done{what_.resource, what_.ordinal, j.id, end, v.exit_code, v.note};
  bool withdrawn = end == act_end::not_run && v.exit_code == 0;
  if (!withdrawn) done.call = details_;
  if (end == act_end::ok) done.call.output.clear();
  // After a failed migration, the probe that follows may find that the guest has ended since its last monitor.
  if (!withdrawn && !(end == act_end::not_run && j.action == config::action::stop)) served_until_.reset();
  out.push_back(tell{std::move(done)});
}

void lifecycle::probe_is_done(finding found, std::int32_t exit_code, effects& out) {
  if (!wanted_.probe) return; // nobody is told, so it does not count for the next one that is wanted
  probed_ = {wanted_.session, wanted_.how ? wanted_.how->defined_at : log_index{}};
  command::probed probe{what_.resource, what_.ordinal, found, exit_code};
  if (found == finding::failed) probe.call = details_;
  out.push_back(tell{std::move(probe), found == finding::promoted ? std::nullopt : std::exchange(served_until_, {})});
}

void lifecycle::lone_stop_is_done(bool stopped, std::string note, effects& out) {
  lone_.reset();
  out.push_back(lone_stop_ended{stopped, std::move(note)});
}

} // namespace troupe::resource
