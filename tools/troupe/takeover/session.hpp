// One run of `troupe takeover`: its options, its progress, and what it tells the operator.
#pragma once

#include "tools/client/settle/poll.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/takeover/cib_state.hpp"
#include "tools/troupe/takeover/progress.hpp"

namespace troupe::cli::takeover {

struct options : file_options { // `file` is --config
  bool undo = false, dry_run = false, yes = false, allow_actions = false, discard_changes = false;
  std::string output;
  duration timeout = std::chrono::minutes{5};
  std::string ssh = default_ssh;
  std::vector<std::string> skipped_checks;
  std::string node_check; // see answer_node_check()
};

struct difference {
  bool differs = false; // false: only a note
  std::string feature, text;
};

struct session {
  options given;
  duration timeout{}; // of one step
  progress state{};
  bool recorded = false; // `state` is on disk
  bool changed = false;
  std::vector<difference> differences{};
  std::vector<blocker> blockers{};
  std::vector<planned_action> actions{};
  bool allows_recovery = false;        // a plan may have any action but fencing
  std::set<std::string> unreachable{}; // nodes that a return to Troupe does without

  void save();
  [[nodiscard]] std::vector<node_record> pacemaker_nodes() const; // without a witness, and without `unreachable`
  [[nodiscard]] const node_record& local_node() const;

  void say(const std::string& line) const; // with --json, on standard error
  void step(const std::string& line) const { say("==> " + line); }
  void add_difference(difference d);

  void refuse_if_blocked() const;
  // Returns false for a dry run. Throws if the operator declines.
  [[nodiscard]] bool confirm(const std::string& summary) const;
  // Throws if the plan of `manager` has actions that the operator has not allowed.
  void require_empty_plan(const std::string& manager, std::vector<planned_action> plan);
  // Repeats `condition` until it holds. A step_failure in it counts as "not yet".
  void wait_until(const std::string& what, const std::function<bool()>& condition) const;
};

using settle::holds_within;
stamp current_date();
std::string action_text(const planned_action& a);

void take_over(session& s);       // take_over.cpp
void hand_back(session& s);       // hand_back.cpp
void finish_handback(session& s); // the part after the checks and the confirmation

} // namespace troupe::cli::takeover
