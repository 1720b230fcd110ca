#include "actors/resource/lifecycle.hpp"

#include "agents/lsb/script.hpp"
#include "messages/actions.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <utility>

namespace troupe::resource {

// --- what is wanted ---

void lifecycle::want(wanted now_wanted, instant now, effects& out) {
  bool other_session = now_wanted.session != wanted_.session;
  bool same = now_wanted == wanted_;
  bool asked_again = now_wanted.looked != wanted_.looked;
  wanted_ = std::move(now_wanted);
  if (same) return;
  if (other_session) {
    probed_.reset();
    told_.reset();
    if (lone_if_found_) lone_.reset();
    hangs_ = false;
  }
  if (other_session || !wanted_.held) pulse_.forget();
  if (!wanted_.held) not_started_ = false;
  if (!wanted_.probe || asked_again) probed_.reset(); // the next one is another, though nothing else may have changed
  if (!wanted_.reload || other_session) reloaded_.reset();
  if (!wanted_.glance || other_session) glanced_ = false;
  replica_.want(wanted_, other_session);
  drop_what_is_not_wanted(other_session, now, out);
  watch_again(now);
  follow_check_wait(other_session, now);
  cancel_blocked_call(now, out);
  answer_withdrawal(out);
  proceed(now, out);
}

void lifecycle::stop_alone(blueprint how, instant now, effects& out, bool if_found) {
  if (has_session()) { // it ends here: a stop or demotion in progress continues, and anything else is killed
    auto* act = act_under_way();
    auto* c = std::get_if<calling>(&state_);
    auto* e = std::get_if<emptying>(&state_);
    if (act && !config::brings_up(act->action) && (e || (c && !c->hands_over && !c->blocked_since))) {
      (e ? e->what : c->what) = lone_job{act->action == config::action::demote};
      lone_ = how;
      lone_if_found_ = false;
    }
    want({}, now, out);
  }
  lone_ = std::move(how);
  lone_if_found_ = if_found;
  proceed(now, out);
}

void lifecycle::note_alive(instant now) {
  if (!is_ailing_) served_until_ = now;
}

// Monitors restart when the definition, the role or maintenance changes. A change of health does not restart them.
void lifecycle::watch_again(instant now) {
  if (!wanted_.watch) return listens_ = {}, checks_.end();
  bool as_before = checks_.running() && checks_.definition() == wanted_.how->definition.get() &&
                   checks_.role() == wanted_.watch->role && checks_.maintained() == wanted_.watch->maintained;
  if (as_before) return;
  if (!checks_.running()) {
    is_ailing_ = !wanted_.watch->healthy;
    note_alive(now);
  }
  checks_.begin(wanted_.how->definition, *wanted_.watch, now);
  pulse_.watched(*wanted_.how->definition, *wanted_.watch);
  listens_ = {};
  hangs_ = false;
}

const lifecycle::act_job* lifecycle::act_under_way() const {
  const job* j = nullptr;
  if (auto* c = std::get_if<calling>(&state_))
    j = &c->what;
  else if (auto* e = std::get_if<emptying>(&state_))
    j = &e->what;
  else if (auto* l = std::get_if<looking>(&state_))
    j = &l->what;
  return j ? std::get_if<act_job>(j) : nullptr;
}

void lifecycle::answer_withdrawal(effects& out) {
  auto& act = wanted_.act;
  if (!act || !act->withdrawn || !to_do(*act)) return;
  auto* under_way = act_under_way();
  if (under_way && under_way->id == act->id) return;
  act_is_done({act->id, act->action}, command::act_end::not_run, {}, out);
}

void lifecycle::drop_what_is_not_wanted(bool other_session, instant now, effects& out) {
  if (other_session) {
    if (!std::holds_alternative<resting>(state_) && !lone_) drop(now, out);
    return;
  }
  auto* c = std::get_if<calling>(&state_);
  if (c && std::holds_alternative<glance_job>(c->what) && !wanted_.glance) return drop(now, out);
  if (auto* check = c ? std::get_if<check_job>(&c->what) : nullptr)
    if (!is_unready() || wanted_.watch->check_wait != check->wait || notice_wanted()) return drop(now, out);
  if (auto* position = c ? std::get_if<position_job>(&c->what) : nullptr)
    if (position->question != replica_.question() || notice_wanted()) return drop(now, out);
  if (!c || !std::holds_alternative<monitor_job>(c->what)) return;
  if (replica_.position_at() == instant{}) return drop(now, out); // the first attempt: a failover waits for it
  // watch is unset while an act is open.
  bool still_watched =
      wanted_.watch && checks_.definition() == wanted_.how->definition.get() && checks_.role() == wanted_.watch->role;
  if (!still_watched || ((hangs_ || c->blocked_since) && notice_wanted())) drop(now, out);
}

// What was begun ends before anything else is begun. An end that is under way already is just not heard any more.
void lifecycle::drop(instant now, effects& out) {
  if (auto* c = std::get_if<calling>(&state_)) out.push_back(end_scope{next_call(), c->scope});
  since_ = now;
  state_ = dropping{};
}

// --- what is done next ---

bool lifecycle::probe_wanted() const {
  if (!wanted_.probe) return false;
  auto defined_at = wanted_.how ? wanted_.how->defined_at : log_index{};
  return probed_ != std::pair(wanted_.session, defined_at);
}

std::optional<lifecycle::job> lifecycle::choose(instant now) const {
  if (!has_session()) return {};
  if (wanted_.act && !wanted_.act->withdrawn && to_do(*wanted_.act))
    return act_job{wanted_.act->id, wanted_.act->action};
  if (probe_wanted()) return probe_job{wanted_.held};
  if (notice_wanted()) return notice_job{*wanted_.tell};
  if (reload_wanted()) return reload_job{wanted_.reload->defined_at};
  if (auto due = replica_.position_at(); due && *due <= now) return position_job{replica_.question()};
  if (auto monitor = checks_.due(now)) return monitor_job{*monitor};
  if (auto due = next_check(); due && *due <= now) return check_job{check_.wait};
  if (glance_wanted()) return glance_job{};
  return {};
}

std::optional<claim> lifecycle::pending(instant now) const {
  auto next = choose(now);
  if (!next) return {};
  if (std::holds_alternative<act_job>(*next)) return claim{urgency::act, wanted_.recovers};
  if (std::holds_alternative<notice_job>(*next)) return claim{urgency::notice};
  if (std::holds_alternative<position_job>(*next)) return claim{urgency::notice, true};
  if (std::holds_alternative<monitor_job>(*next) && replica_.extra_monitor_at()) return claim{urgency::notice};
  if (std::holds_alternative<probe_job>(*next)) return claim{wanted_.soon ? urgency::awaited : urgency::probe};
  if (std::holds_alternative<reload_job>(*next)) return claim{urgency::probe};
  if (std::holds_alternative<check_job>(*next) && !check_.failed_once) return claim{urgency::notice};
  return claim{urgency::monitor, std::holds_alternative<monitor_job>(*next) && checks_.suspects_crash()};
}

void lifecycle::proceed(instant now, effects& out) {
  if (!std::holds_alternative<resting>(state_)) return;
  if (lone_) return begin(lone_job{lone_->copies && lone_->copies->promoted_max > 0, lone_if_found_}, now, out);
  listen(now, out);
  if (auto at = replica_.extra_monitor_at()) checks_.run_by(*at);
  auto next = pending(now);
  if (!next) return; // a turn that was asked for is given back when it comes
  if (asked_ && *asked_ >= *next) return;
  asked_ = next;
  out.push_back(ask_turn{next->how, next->recovery});
}

void lifecycle::listen(instant now, effects& out) {
  if (auto of = std::exchange(listens_.ended, {})) checks_.process_ended(*of, now);
  auto to = checks_.wants_to_hear_of();
  if (to <= listens_.to) return;
  listens_.to = to;
  bool anew = !std::exchange(listens_.begun, true);
  out.push_back(hear_of_ends{++last_heard_, {slice_of(what_), units_, anew, to == checks::ends::of_originals}});
}

void lifecycle::process_ended(std::uint64_t number, agents::generation of, instant now, effects& out) {
  // An original's end is told only once, so it counts even if another question has been asked since.
  bool awaited = number == last_heard_ && listens_.to != checks::ends::none;
  if (!awaited && !(listens_.begun && of == agents::generation::original)) return;
  if (awaited) listens_.to = checks::ends::none;
  // A call that is still in progress may have waited for a service that hung.
  if (of == agents::generation::original && !listens_.ended && !checks_.suspects_crash())
    note_alive(std::holds_alternative<calling>(state_) ? since_ : now);
  listens_.ended = std::max(listens_.ended.value_or(of), of);
  proceed(now, out);
}

// What it is used for is decided now; for something more urgent than it was given for, it is asked for anew.
void lifecycle::turn(urgency granted, instant now, effects& out) {
  TROUPE_ASSERT(!has_turn_, "a second turn before the first was given back");
  asked_.reset();
  auto next = pending(now);
  if (std::holds_alternative<resting>(state_) && next && next->how <= granted) {
    has_turn_ = true;
    return begin(*choose(now), now, out);
  }
  out.push_back(give_turn_back{});
  proceed(now, out);
}

// Each turn serves one operation: whether the next one may begin is not for us to say.
void lifecycle::rest(instant now, effects& out) {
  if (std::exchange(has_turn_, false)) out.push_back(give_turn_back{});
  answer_withdrawal(out);
  proceed(now, out);
}

void lifecycle::tick(instant now, effects& out) {
  cancel_blocked_call(now, out);
  if (auto* c = std::get_if<calling>(&state_); c && c->again && now >= *c->again) return call(now, out);
  proceed(now, out);
}

stability lifecycle::prove_stability(instant now, effects& out) {
  const auto found = checks_.prove_stability(now);
  proceed(now, out);
  return found;
}

std::optional<instant> lifecycle::next_deadline() const {
  if (auto* c = std::get_if<calling>(&state_); c && c->again) return c->again;
  // Whatever is under way wakes us by its end; whatever waits for a turn, by the turn.
  if (!std::holds_alternative<resting>(state_) || asked_) return {};
  std::optional<instant> first;
  for (auto due : {checks_.next_deadline(), next_check(), replica_.position_at()})
    if (due && (!first || due < first)) first = due;
  return first;
}

bool lifecycle::at_rest() const {
  return std::holds_alternative<resting>(state_) && !lone_ && !(wanted_.act && to_do(*wanted_.act)) && !probe_wanted() &&
         !notice_wanted() && !glance_wanted() && !reload_wanted();
}

// --- doing it ---

// The container agent then reports a live container as running, even if it is not healthy.
static agent_call in_background(agent_call probe) {
  if (probe.agent == "ocf:troupe:container") probe.call.environment["TROUPE_BACKGROUND_PROBE"] = "1";
  return probe;
}

agents::scope_name lifecycle::scope_of(const job& j) {
  if (auto* act = std::get_if<act_job>(&j)) return {slice_of(what_), std::to_string(act->id.value)};
  auto* lone = std::get_if<lone_job>(&j);
  bool glance = std::holds_alternative<glance_job>(j) || (lone && lone->looks);
  auto kind = std::holds_alternative<probe_job>(j)     ? "probe"
              : glance                                 ? "glance"
              : std::holds_alternative<notice_job>(j)  ? "notice"
              : std::holds_alternative<reload_job>(j)  ? "reload"
              : std::holds_alternative<position_job>(j) ? "position"
              : std::holds_alternative<pulse_job>(j)   ? "pulse"
              : std::holds_alternative<monitor_job>(j) ? "monitor"
                                                       : "alone";
  return {slice_of(what_), fmt::format("{}-{}.{}.{}", kind, wanted_.session.value, series_, ++last_scope_)};
}

void lifecycle::begin(const job& j, instant now, effects& out) {
  since_ = now;
  details_ = {};
  if (auto* check = std::get_if<check_job>(&j)) return begin_check(*check, now, out);
  // Neither configured nor held, and yet to be looked at: nobody can ask for it any more, but its slice can be emptied.
  if (!wanted_.how && std::holds_alternative<probe_job>(j)) return empty(j, 0, out);
  bool waits_for_it = std::holds_alternative<notice_job>(j) || std::holds_alternative<act_job>(j);
  if (waits_for_it && std::exchange(hangs_, false)) {
    pulse_.forget();
    state_ = dropping{};
    return out.push_back(end_slice{next_call(), slice_of(what_), true});
  }
  if (waits_for_it && pulse_.is_due(now)) return begin(pulse_job{}, now, out);
  if (std::holds_alternative<act_job>(j)) pulse_.forget();
  calling c{j, scope_of(j), {}, 0};
  if (auto* lone = std::get_if<lone_job>(&j)) {
    auto action = lone->demotes ? config::action::demote : config::action::stop;
    c.call = lone->looks ? in_background(probe_of(here_, what_, *lone_)) : call_for(here_, what_, *lone_, action);
  } else if (auto* act = std::get_if<act_job>(&j)) {
    if (act->action == config::action::start) not_started_ = false;
    bool half = act->action == config::action::stop ? !wanted_.to.empty()
                                                    : act->action == config::action::start && wanted_.arrives;
    c.hands_over = half && act->action == config::action::stop;
    c.call = c.hands_over ? migration_of(here_, what_, *wanted_.how, here_.self, wanted_.to)
             : half       ? migration_of(here_, what_, *wanted_.how, wanted_.from, here_.self)
                          : call_for(here_, what_, *wanted_.how, act->action, wanted_.round.get());
  } else if (auto* n = std::get_if<notice_job>(&j)) {
    c.call = notice_of(here_, what_, *wanted_.how, *wanted_.round, n->what.stage);
  } else if (auto* m = std::get_if<monitor_job>(&j)) {
    c.call = monitor_of(here_, what_, *wanted_.how, wanted_.how->definition->monitors[m->index]);
    replica_.monitor_begins(now);
  } else if (std::holds_alternative<position_job>(j)) {
    c.call = position_of(here_, what_, *wanted_.how);
  } else if (std::holds_alternative<reload_job>(j)) {
    c.call = reload_of(here_, what_, *wanted_.reload);
  } else if (std::holds_alternative<pulse_job>(j)) {
    c.call = monitor_of(here_, what_, *wanted_.how, pulse_.monitor());
  } else if (std::holds_alternative<glance_job>(j)) {
    c.call = in_background(probe_of(here_, what_, *wanted_.how));
  } else {
    c.call = probe_of(here_, what_, *wanted_.how);
  }
  for (auto& [name, value] : replica_.environment()) c.call.call.environment[name] = value;
  if (c.call.unit && wanted_.adopt_unit) c.call.unit->adopt();
  launch(std::move(c), now, out);
}

// In a scope of its own: what `migrate_to` has left behind, such as an ssh, blocks the name of that one.
void lifecycle::stop_what_has_left(const act_job& j, instant now, effects& out) {
  agents::scope_name scope{slice_of(what_), fmt::format("{}-stop", j.id.value)};
  launch({j, std::move(scope), call_for(here_, what_, *wanted_.how, config::action::stop), 0}, now, out);
}

void lifecycle::launch(calling c, instant now, effects& out) {
  bool nowhere = c.call.programs.empty() && !c.call.unit && !c.call.on_address;
  c.until = now + c.call.call.timeout;
  auto refused = c.call.refused;
  state_ = std::move(c);
  if (refused) return ended(next_call(), *refused, now, out);
  if (!nowhere) return call(now, out);
  auto none = std::get<calling>(state_).call.agent;
  ended(next_call(), agents::not_started{ENOENT, none}, now, out);
}

void lifecycle::call(instant now, effects& out) {
  auto& c = std::get<calling>(state_);
  c.again.reset();
  if (c.health && !c.health->failure) return call_health_check(now, out);
  if (c.call.unit) return call_for_unit(now, out);
  if (c.call.on_address) {
    const auto* act = std::get_if<act_job>(&c.what);
    c.call.on_address->as_of = act != nullptr ? act->id : log_index{wanted_.session.value};
    return out.push_back(call_address{next_call(), *c.call.on_address});
  }
  auto run = c.call.call;
  run.arguments[0] = c.call.programs[c.candidate];
  since_ = now;
  out.push_back(run_program{next_call(), c.scope, std::move(run)});
}

// All its programs together have the time of the one operation.
void lifecycle::call_for_unit(instant now, effects& out) {
  auto& c = std::get<calling>(state_);
  if (c.failure) return out.push_back(run_program{next_call(), c.scope, c.call.unit->read_journal()});
  if (now >= c.until) return ended(next_call(), agents::exited{128 + SIGTERM, true, {}, {}}, now, out);
  auto run = c.call.unit->next();
  run.timeout = c.until - now;
  run.grace = kill_grace;
  out.push_back(run_program{next_call(), c.scope, std::move(run)});
}

// None: another program is to be run, for which `c` is ready.
std::optional<agents::outcome> lifecycle::answer_of(calling& c, const agents::outcome& how, instant now) {
  if (auto& unit = c.call.unit) {
    if (c.failure) {
      if (auto* journal = std::get_if<agents::exited>(&how)) c.failure->output = journal->output;
      return *c.failure;
    }
    auto answer = unit->ended(how);
    auto limit = unit->time_limit() > duration{} ? unit->time_limit() + config::unit_timeout_margin : duration{};
    if (const duration used = c.call.call.timeout - (c.until - now); unit->is_within_own_limits())
      limit = std::max(limit, std::min(used + agents::systemd::step_margin, config::longest_unit_timeout));
    if (limit > c.call.call.timeout) c.until += limit - std::exchange(c.call.call.timeout, limit);
    auto* end = answer ? std::get_if<agents::exited>(&*answer) : nullptr;
    bool reported = std::holds_alternative<act_job>(c.what) || std::holds_alternative<monitor_job>(c.what);
    if (reported && end && end->status != 0 && end->status != exit_not_installed) {
      c.failure = *end;
      return {};
    }
    if (!answer && unit->on_its_way()) c.again = std::min(now + agents::systemd::look_again, c.until);
    return answer;
  }
  if (!missing(how) || c.candidate + 1 >= c.call.programs.size())
    return c.call.script.empty() ? how : agents::lsb::as_ocf(how, c.call.script);
  ++c.candidate;
  return {};
}

void lifecycle::ended(call_number number, const agents::outcome& how, instant now, effects& out) {
  if (number != last_call_) return;
  auto before = std::exchange(state_, resting{});
  if (auto* c = std::get_if<calling>(&before)) {
    auto answer = retry_launch(*c, how, now, out) ? std::nullopt : checked_answer_of(*c, how, now);
    if (!answer) {
      bool pause = c->again.has_value();
      state_ = std::move(*c);
      return pause ? void() : call(now, out);
    }
    if (c->call.unit) {
      units_ = c->call.unit->groups();
      invocations_ = c->call.unit->invocations();
    }
    std::visit([&](auto& j) { judge(*c, j, *answer, now, out); }, c->what);
  } else if (auto* e = std::get_if<emptying>(&before)) {
    emptied(*e, how, out);
  }
  if (std::holds_alternative<resting>(state_)) rest(now, out);
}

void lifecycle::look(const job& j, verdict so_far, effects& out) {
  state_ = looking{j, std::move(so_far)};
  out.push_back(list_processes{next_call()});
}

void lifecycle::empty(const job& j, std::int32_t exit_code, effects& out) {
  state_ = emptying{j, exit_code};
  out.push_back(end_slice{next_call(), slice_of(what_)});
}

lifecycle::activity lifecycle::doing() const {
  activity out;
  if (auto* c = std::get_if<calling>(&state_))
    out.what = (c->health && !std::holds_alternative<check_job>(c->what) ? "health check after " : "") +
               name_of(c->what) + (c->blocked_since ? ": cannot launch the agent" : "");
  else if (auto* l = std::get_if<looking>(&state_))
    out.what = name_of(l->what) + ": listing processes";
  else if (auto* e = std::get_if<emptying>(&state_))
    out.what = name_of(e->what) + ": killing remaining processes";
  else
    out.what = std::holds_alternative<dropping>(state_) ? "canceling an operation" : "idle";
  if (!std::holds_alternative<resting>(state_)) out.since = since_;
  static constexpr std::array by_urgency{"a monitor", "a probe", "a probe", "a notification", "an action"};
  if (asked_) out.next = by_urgency.at(static_cast<std::size_t>(asked_->how));
  return out;
}

lifecycle::call_kind lifecycle::kind_of_call() const {
  const auto& call = std::get<calling>(state_);
  if (call.health || std::holds_alternative<check_job>(call.what)) return call_kind::check;
  static constexpr std::array of_action{call_kind::start, call_kind::stop, call_kind::promote, call_kind::demote};
  if (const auto* act = std::get_if<act_job>(&call.what)) return of_action.at(static_cast<std::size_t>(act->action));
  if (std::holds_alternative<probe_job>(call.what)) return call_kind::probe;
  if (std::holds_alternative<glance_job>(call.what)) return call_kind::glance;
  if (std::holds_alternative<reload_job>(call.what)) return call_kind::reload;
  if (std::holds_alternative<position_job>(call.what)) return call_kind::position;
  if (std::holds_alternative<notice_job>(call.what)) return call_kind::notice;
  const bool monitors = std::holds_alternative<pulse_job>(call.what) || std::holds_alternative<monitor_job>(call.what);
  return monitors ? call_kind::monitor : call_kind::stop;
}

std::string lifecycle::name_of(const job& j) const {
  if (auto* act = std::get_if<act_job>(&j)) return fmt::format("{} (action {})", config::name_of(act->action), act->id.value);
  if (std::holds_alternative<probe_job>(j)) return "probe";
  if (std::holds_alternative<glance_job>(j)) return "glance";
  if (std::holds_alternative<reload_job>(j)) return "reload";
  if (std::holds_alternative<check_job>(j)) return "health check";
  if (std::holds_alternative<position_job>(j)) return "position";
  if (std::holds_alternative<notice_job>(j)) return "notice";
  if (std::holds_alternative<pulse_job>(j)) return "monitor (checking for a hang)";
  return std::holds_alternative<monitor_job>(j) ? "monitor" : "stop (no quorum)";
}

} // namespace troupe::resource
