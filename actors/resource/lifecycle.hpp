// What one instance does on this node, one operation at a time. Pure: pictures of what is wanted, outcomes, turns and
// time come in; calls, reports and the next deadline come out.
//
//   resting -> (a turn) -> calling -> resting            a unit of systemd: several programs, and maybe pauses
//                             |-> emptying: a good stop, and a probe that found nothing where something was, count only
//                             |             when the slice is empty
//                             |-> looking:  the agent is missing; does anything live in the slice?
//                             `-> dropping: no longer wanted; it is ended, and whatever it says is not heard
//
// - An act is taken from the picture while the picture shows it open. Done once, it is not done again, however long the
//   picture still shows it: acts of an instance rise, so the last one done is all that need be remembered.
// - Withdrawn before it began: `not_run`. Withdrawn later: it ends as it ends, and that is reported.
// - An act does not wait for a monitor or a glance: that is ended. It waits for a probe, whose answer somebody needs.
// - Another session than before: whatever goes on belonged to the old one, is ended first, and is never reported.
// - Scopes: an act's is its number, so that asking twice attaches; a probe's or monitor's is new each time, because one
//   that left something behind would block its name.
// - What runs as a unit of systemd does not live in the slice: an empty one says nothing of it. systemd's word must be
//   had, and without systemctl there is none.
// - A good `migrate_to` is followed by the agent's `stop`, within the same act: agents leave to that what is to be tidied.
// - An instance that is not ready repeats its health check (lifecycle_readiness.cpp).
// - A program that the host cannot launch is tried again (lifecycle_launch.cpp).
// - Notices come after acts and probes. `position` comes after them, and ends a monitor (replica_calls).
//   Only the result of the notification after a demotion is reported.
// - When a process ends of those that were there when it was last well, a monitor is due at once (checks). The monitor
//   decides as always: an agent may know that the service is well without it.
// - What hangs (checks) is killed before its agent is called for a notice or an act: each of these would wait for it until
//   its time is over, and a primary's successor for all of them. The agent then finds a service that has crashed.
//   It may have begun to hang since its last monitor, so its pulse is taken first: a monitor of which only counts whether it
//   ends in time. Once is enough for notices and acts that follow each other closely.
// - A turn bounds what the node does at once (turnstile). It is given to the instance, which decides only then what to
//   do with it; an act needs a turn given for acts, because that one is not given without contact to a leader.
//
// An agent that can do nothing here: it is missing, which counts as OCF's 5, or answers 2 to 6. What that means hangs on
// whether the cluster has started anything here on this boot, and on whether anything lives in the slice; where that
// cannot be told, something does.
// - A start that finds no program or no configuration (missing, 5, 6) has not begun anything: `not_run`, with the reason.
//   There is nothing to stop, and nobody is fenced.
// - A stop fails, and so leads to fencing: what was started may run on without its agent (an address has no process that
//   could be looked for). Unless the agent would not start it either, or not even look for it when the node joined.
// - A probe of what the state has here is `failed` if the agent is missing, for the same reason. Of anything else it is
//   `not_held` where nothing can run (missing, 5, 6). After 2, 3 and 4 something may run that somebody else has started:
//   `failed`, and it is stopped, here and nowhere else.
#pragma once

#include "actors/resource/calls.hpp"
#include "actors/resource/checks.hpp"
#include "actors/resource/pulse.hpp"
#include "actors/resource/replica_calls.hpp"
#include "actors/resource/turns.hpp"

#include <string>
#include <variant>

namespace troupe::resource {

inline constexpr duration health_retry_pause = std::chrono::milliseconds{500};
// An agent that has used nearly all of the operation's time still leaves this long for the check.
inline constexpr duration shortest_health_attempt = std::chrono::seconds{1};

// --- effects ---
using call_number = ordinal<struct call_tag>; // of a question to env.processes; an answer to an older one is not heard

struct ask_turn { // again with a higher one: moves up
  urgency how{};
  bool recovery = false;
};
struct give_turn_back {};
struct run_program {
  call_number number;
  agents::scope_name scope;
  agents::command call;
};
struct call_address {
  call_number number;
  address::call what;
};
struct end_scope {
  call_number number;
  agents::scope_name scope;
};
struct end_slice {
  call_number number;
  std::string slice;
  bool at_once = false; // nobody there would heed a TERM
};
struct list_processes {
  call_number number;
};
struct tell { // into the next report
  command::report_item item;
  std::optional<instant> served_until{}; // for its call_details
};
struct hear_of_ends { // of processes, once; answered with process_ended(number)
  std::uint64_t number = 0;
  agents::watched what;
};
struct lone_stop_ended {
  bool stopped = false;
  std::string note;
  bool found = true;
};
struct launch_failed { // the host had no means to launch a program
  std::string error;
};
using effect = std::variant<ask_turn, give_turn_back, run_program, end_scope, end_slice, list_processes, tell,
                            hear_of_ends, lone_stop_ended, launch_failed, call_address>;
using effects = std::vector<effect>;

class lifecycle {
public:
  // `series`: of this object, so that no two of them ever use one scope for different things.
  lifecycle(agent_place here, instance what, std::uint64_t series = 1, bool shows_undecided_set = false)
    : here_(std::move(here))
    , what_(std::move(what))
    , series_(series)
    , replica_(what_, here_.self, shows_undecided_set) {}

  void want(wanted now_wanted, instant now, effects& out);
  // Stop it without being told to, because this node is alone. The picture has no session by then. `if_found`: only if
  // a look says that it runs, and only until there is a session. Else the stop goes on then, and the probe comes after it.
  void stop_alone(blueprint how, instant now, effects& out, bool if_found = false);
  void turn(urgency granted, instant now, effects& out);
  void ended(call_number number, const agents::outcome& how, instant now, effects& out);
  void listed(call_number number, const result<agents::living>& found, instant now, effects& out);
  void process_ended(std::uint64_t number, agents::generation of, instant now, effects& out);
  void tick(instant now, effects& out);
  stability prove_stability(instant now, effects& out);
  [[nodiscard]] std::optional<instant> next_deadline() const;

  // Nothing goes on and nothing is to be done but recurring monitors.
  [[nodiscard]] bool at_rest() const;
  [[nodiscard]] bool monitor_is_overdue() const { return checks_.is_overdue(); }
  [[nodiscard]] const wanted& wants() const { return wanted_; }

  struct activity {
    std::string what; // "start (act 4711)", "ending a monitor", "resting"
    std::optional<instant> since;
    std::string next; // what waits for its turn; empty: nothing
  };
  [[nodiscard]] activity doing() const;
  // Calls of one kind replace each other's output. Only while calls() is true.
  enum class call_kind : std::uint8_t {
    start, stop, promote, demote, probe, glance, reload, check, notice, monitor, position
  };
  [[nodiscard]] call_kind kind_of_call() const;
  [[nodiscard]] bool calls() const { // its agent
    auto* c = std::get_if<calling>(&state_);
    return c != nullptr && !c->failure;
  }
  [[nodiscard]] instant busy_since() const { return since_; } // with what is under way, or was last

private:
  struct probe_job {
    bool held = false;
    bool operator==(const probe_job&) const = default;
  };
  struct glance_job {
    bool operator==(const glance_job&) const = default;
  };
  struct act_job {
    log_index id;
    config::action action{};
    bool operator==(const act_job&) const = default;
  };
  struct monitor_job {
    std::size_t index = 0;
    bool operator==(const monitor_job&) const = default;
  };
  struct lone_job {
    bool demotes = false; // before the stop; whatever comes of it
    bool looks = false;   // before both
    bool operator==(const lone_job&) const = default;
  };
  struct notice_job {
    telling what;
    bool operator==(const notice_job&) const = default;
  };
  struct pulse_job {
    bool operator==(const pulse_job&) const = default;
  };
  struct reload_job {
    log_index definition;
    bool operator==(const reload_job&) const = default;
  };
  struct check_job { // one attempt of an instance that is not ready
    log_index wait;
    bool operator==(const check_job&) const = default;
  };
  struct position_job {
    log_index question;
    bool operator==(const position_job&) const = default;
  };
  using job = std::variant<probe_job, glance_job, act_job, monitor_job, lone_job, notice_job, pulse_job, reload_job,
                           check_job, position_job>;

  struct resting {};
  struct health_attempt {
    config::health_check check;
    std::string address;
    agents::outcome of_agent; // the result if the check passes
    std::optional<agents::exited> failure{}; // of the check, while the unit is being read again
  };
  struct calling {
    job what;
    agents::scope_name scope;
    agent_call call;
    std::size_t candidate = 0;
    instant until{};                // of a unit: the end of its time
    std::optional<instant> again{}; // and when to look at it again; nothing runs until then
    bool hands_over = false;        // it is `migrate_to`
    std::optional<agents::exited> failure{}; // of a unit, while its journal is being read
    std::optional<health_attempt> health{};  // the agent has succeeded; `until` and `again` apply to the check
    bool launched = false;                   // some program of this call has run
    std::optional<instant> blocked_since{};  // the next program cannot be launched
  };
  struct looking {
    job what;
    verdict so_far;
  };
  struct emptying {
    job what;
    std::int32_t exit_code = 0;
  };
  struct dropping {};
  using state = std::variant<resting, calling, looking, emptying, dropping>;

  [[nodiscard]] bool has_session() const { return wanted_.session.value != 0; }
  [[nodiscard]] bool to_do(const cluster::open_act& act) const { return act.id > done_up_to_; }
  [[nodiscard]] const act_job* act_under_way() const;
  [[nodiscard]] bool probe_wanted() const;
  [[nodiscard]] bool glance_wanted() const { return wanted_.glance && !glanced_; }
  [[nodiscard]] bool reload_wanted() const { return wanted_.reload && wanted_.reload->defined_at != reloaded_; }
  [[nodiscard]] bool notice_wanted() const { return wanted_.tell && wanted_.round && wanted_.tell != told_; }
  [[nodiscard]] std::optional<job> choose(instant now) const;
  [[nodiscard]] std::optional<claim> pending(instant now) const;
  [[nodiscard]] std::string name_of(const job& j) const;

  void note_alive(instant now); // it ran until now, unless a monitor has said otherwise
  void watch_again(instant now);
  void answer_withdrawal(effects& out);
  void drop_what_is_not_wanted(bool other_session, instant now, effects& out);
  void drop(instant now, effects& out);
  void proceed(instant now, effects& out);
  void listen(instant now, effects& out);
  void rest(instant now, effects& out);
  void begin(const job& j, instant now, effects& out);
  void stop_what_has_left(const act_job& j, instant now, effects& out);
  void launch(calling c, instant now, effects& out);
  void call(instant now, effects& out);
  void call_for_unit(instant now, effects& out);
  static std::optional<agents::outcome> answer_of(calling& c, const agents::outcome& how, instant now);
  // As answer_of(), but a success of the agent is followed by the health check (lifecycle_health.cpp).
  std::optional<agents::outcome> checked_answer_of(calling& c, const agents::outcome& how, instant now);
  std::optional<agents::outcome> read_unit_again(calling& c, agents::exited failure, instant now);
  static std::optional<agents::outcome> unit_was_read_again(calling& c, agents::exited failure,
                                                            const agents::outcome& how, instant now);
  [[nodiscard]] const config::health_check* health_check_after(const calling& c, const agents::outcome& of_agent) const;
  void call_health_check(instant now, effects& out);

  // lifecycle_readiness.cpp
  void follow_check_wait(bool other_session, instant now);
  [[nodiscard]] bool is_unready() const { return wanted_.watch && wanted_.watch->check_wait != log_index{}; }
  [[nodiscard]] std::optional<instant> next_check() const;
  [[nodiscard]] const config::health_check* check_in_role(config::role role) const;
  void begin_check(const check_job& j, instant now, effects& out);
  void end_check_wait(command::checked result, instant now, effects& out);
  [[nodiscard]] bool is_warming_after_restart(const calling& c, const verdict& v) const;

  // lifecycle_launch.cpp
  bool retry_launch(calling& c, const agents::outcome& how, instant now, effects& out) const;
  [[nodiscard]] bool retries_launch(const calling& c, instant now) const;
  void cancel_blocked_call(instant now, effects& out);

  void look(const job& j, verdict so_far, effects& out);
  void empty(const job& j, std::int32_t exit_code, effects& out);

  void judge(const calling& c, const probe_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const glance_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const act_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const monitor_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const notice_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const lone_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const pulse_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const reload_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const check_job& j, const agents::outcome& how, instant now, effects& out);
  void judge(const calling& c, const position_job& j, const agents::outcome& how, instant now, effects& out);
  void emptied(const emptying& e, const agents::outcome& how, effects& out);
  void act_is_done(const act_job& j, command::act_end end, const verdict& v, effects& out);
  void probe_is_done(command::finding found, std::int32_t exit_code, effects& out);
  void lone_stop_is_done(bool stopped, std::string note, effects& out);

  call_number next_call() { return last_call_ = last_call_.next(); }
  agents::scope_name scope_of(const job& j);

  agent_place here_;
  instance what_;
  std::uint64_t series_;
  replica_calls replica_;
  wanted wanted_;
  state state_;
  instant since_{};
  call_number last_call_; // answers to others are not heard
  std::uint64_t last_scope_ = 0;
  std::optional<claim> asked_;
  bool has_turn_ = false;

  checks checks_;
  struct check_progress {
    log_index wait{};
    instant since{}, until{};
    instant due{};
    bool maintained = false;
    bool failed_once = false;
    bool answered = false; // the result is in a report
  } check_;
  std::optional<std::pair<instant, instant>> action_time_; // begin and deadline of the action before the next wait
  std::string invocations_, ready_invocations_; // of a unit: as last seen, and when it was last ready
  std::uint64_t last_heard_ = 0; // number of the last hear_of_ends
  struct listening {             // since the monitors have begun
    bool begun = false;
    checks::ends to = checks::ends::none;    // none: the last one has been answered
    std::optional<agents::generation> ended; // while a call was under way, which may have looked before that
  } listens_;
  command::call_details details_;  // of the call whose result is reported next
  std::vector<std::string> units_; // cgroups of systemd in which it runs
  bool hangs_ = false;             // and has not been killed for it yet
  pulse pulse_;
  std::optional<instant> served_until_; // the last sign of health
  bool is_ailing_ = false;              // a monitor has failed since
  log_index done_up_to_;                                   // of acts
  bool not_started_ = false;                               // the agent would not do it
  std::optional<std::pair<session_id, log_index>> probed_; // in which session, under which definition
  bool glanced_ = false;                                   // as this picture asks
  std::optional<log_index> reloaded_;                      // the definition of the reload that was last reported
  std::optional<telling> told_;                            // the last notice that was given
  std::optional<blueprint> lone_;                          // to be stopped without having been told
  bool lone_if_found_ = false;
};

} // namespace troupe::resource
