// What the executor and its instances tell each other, the root and the console.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/resource/lifecycle.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::resource {

// --- the executor and the root ---

// What an earlier life of the daemon left running has been ended: from now on this node may join. Once.
struct executor_ready {};
// To the executor, from the keeper of the watchdog. The other nodes may know a lease that this node's log lacks.
struct lease_requested {
  bool active = false;
};
// To the executor: the session that this life has joined in. Nothing is wanted of the node before it.
struct session_is {
  session_id session;
};
// To the root: our session is of no use any more; a new one looks at everything afresh. What was under way has been
// ended by then. A root that is not joined has nothing to do.
struct rejoin_wanted {
  std::string why;
};
// To a ready executor: stop all managed resources, and take no further session. It sends all_stopped to the root.
struct stop_all {
  std::string why;
};
struct all_stopped {
  std::size_t failed = 0;
};

// --- the executor and its instances. `number`: of the last word to this instance, so that an answer to an older one is
// known as such; `life`: of the instance's actor, so that the last words of an earlier one are ---
struct picture_is {
  std::uint64_t number = 0;
  wanted now;
};
struct stop_now { // because this node is alone; a picture with a session ends it, without an answer
  std::uint64_t number = 0;
  blueprint how;
  bool if_found = false; // nothing is known of it here: look first
};
struct your_turn {
  urgency how{};
};
struct retire {};

struct sender {
  instance who;
  std::uint64_t life = 0;
};
struct turn_wanted {
  sender from;
  claim what;
};
struct turn_returned {
  sender from;
};
struct happened {
  session_id session;
  command::report_item item;
  duration took{}; // what led to it
};
struct rests { // nothing goes on but recurring monitors
  sender from;
  std::uint64_t number = 0;
};
struct monitor_overdue { // sent when checks::is_overdue() changes
  sender from;
  bool overdue = false;
};
struct stopped_alone {
  sender from;
  bool stopped = false;
  std::string note;
  bool found = true; // false: it was looked for, and there was nothing to stop
};

// --- from env.processes ---
struct call_ended {
  call_number number;
  agents::outcome how;
};
struct call_listed {
  call_number number;
  result<agents::living> found;
};
struct process_gone { // of the service of an instance
  std::uint64_t number = 0;
  agents::generation of{};
};
struct lives_here { // to the executor, at its start
  result<agents::living> found;
};
struct leftover_ended {
  agents::scope_name scope;
  agents::outcome how;
};
struct load_sampled { // to the executor
  std::vector<std::string> busy_slices;
};
struct launch_tested { // to the executor
  agents::outcome how;
};
struct units_shown { // to the executor: what systemd does at boot
  agents::outcome how;
};
struct units_listed { // to the executor: the watched units that are active
  agents::outcome how;
};
struct order_copy_ended { // to the executor: one program of agents::systemd::order_copy
  agents::outcome how;
};

// --- for the console ---
struct ask_resource {}; // to an instance's actor; answered with resource_activity
struct last_words { // of an agent, when it was last called so
  std::string call; // "start (act 47)", "monitor"
  instant at;
  std::int32_t exit_code = 0;
  std::string text; // readable
  lifecycle::call_kind kind{};
};
inline constexpr std::size_t max_calls_kept = 6;
inline constexpr std::size_t max_words_kept = 3072; // bytes of each
struct resource_activity {
  instance what;
  lifecycle::activity doing;
  std::vector<last_words> said; // newest last
};
struct ask_stability {}; // to an instance's actor; answered with stability_is
struct stability_is {
  stability now{};
};
struct ask_executor {}; // answered with executor_activity
struct executor_activity {
  std::string mode; // "open", "starting", "closing: ...", "alone: ..."
  std::size_t under_way = 0;
  std::size_t waiting = 0; // for a turn
  std::vector<std::pair<instance, caf::actor>> instances;
  std::vector<instance> stopped_alone{}; // which the cluster does not know yet
  std::string alone_because{};
  bool holds = true; // something that may run, as far as is known
  std::vector<instance> failing{}; // by their monitors, also if the log does not know that
};

struct ask_boot_units { // answered with boot_units
  bool refresh = true;  // ask systemd again whether the findings still apply
};
struct boot_units {
  std::vector<console::finding> findings; // about what can start resources outside the cluster, or has done so
};

} // namespace troupe::resource
