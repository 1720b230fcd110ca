// "Has the cluster reached this goal?" The daemon answers from its whole state (actors/console/waits/settled.hpp).
// It keeps nothing between two questions, so a wait outlasts its restart.
#pragma once

#include "messages/command/command.hpp"

#include <set>

namespace troupe::console {

enum class settle_result : std::uint8_t { reached, pending, blocked, timeout, unreachable };

inline constexpr duration usual_patience = std::chrono::seconds{2};

struct settle_verdict {
  settle_result kind = settle_result::reached;
  std::string reason{};
  duration patience{}; // `blocked` is final once it has lasted this long
  [[nodiscard]] bool reached() const { return kind == settle_result::reached; }
  bool operator==(const settle_verdict&) const = default;
};

// A directive whose effect is awaited.
struct awaited_request {
  command::directive_kind kind{};
  std::string subject{};
  bool lifted = false;
  config::role role{};
  node_name to{}, node{};
  bool operator==(const awaited_request&) const = default;
};

enum class earlier_state : std::uint8_t { running, stopped, demoted, busy, blocked };

struct earlier_resource {
  resource_name resource{};
  earlier_state state{};
  bool on_named_node = false; // it was active on a node of the goal
  bool operator==(const earlier_resource&) const = default;
};

struct failure_count {
  resource_name resource{};
  node_name node{};
  std::uint32_t count = 0;
  bool operator==(const failure_count&) const = default;
};

struct failed_action {
  resource_name resource{};
  node_name node{};
  bool promotion = false;  // otherwise a start
  stamp last{};            // identifies the newest failure that was seen
  std::uint32_t count = 0; // since the wait began, or since the action last succeeded
  bool operator==(const failed_action&) const = default;
};

struct failed_fencing {
  node_name node{};
  std::uint32_t count = 0; // when the wait began
  bool operator==(const failed_fencing&) const = default;
};

// The failures that one wait has seen. The state forgets them after `failure-timeout`, so each answer returns them, and
// the client passes them on with its next question.
struct failure_tally {
  std::vector<failed_action> actions{};
  std::vector<failed_fencing> earlier_fencing{};
  bool operator==(const failure_tally&) const = default;
};

// What a later question needs to know about the present.
struct settle_baseline {
  std::vector<earlier_resource> resources{};
  std::vector<failure_count> failures{};
  bool operator==(const settle_baseline&) const = default;
};

enum class settle_scope : std::uint8_t {
  named,    // the names and requests, or everything if there are none
  existing, // the same, and an unknown name is an error
  all,      // every resource, including its older problems
  idle,     // nothing is in progress or due; resources that are blocked do not count
};

struct settle_question {
  settle_scope scope{};
  std::vector<std::string> names{}; // resources, groups, nodes or sites
  std::vector<awaited_request> requests{};
  std::set<resource_name> may_stop{}; // it is no failure if these cannot run
  // After a change, its side effects on other resources are awaited too, but not their older problems.
  bool after_change = false;
  std::vector<earlier_resource> before{};      // the change
  std::vector<failure_count> known_failures{}; // at the start of the wait; a resource gets at least one more attempt
  std::vector<node_name> silent{};             // nodes that do not answer, although they still count as online
  bool with_baseline = false;                  // also return it, and count all present failures as known
  bool operator==(const settle_question&) const = default;
};

struct settle_answer {
  settle_verdict verdict{};
  settle_baseline baseline{};
  bool operator==(const settle_answer&) const = default;
};

} // namespace troupe::console
