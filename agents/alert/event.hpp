// One event that alerts report. docs/reference/alerts.md lists the types.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace troupe::agents::alert {

enum class event_type : std::uint8_t {
  node_joined,
  node_left,
  node_lost,
  node_assumed_off,
  fork_resolved,
  quorum_lost,
  quorum_regained,
  fenced,
  fence_failed,
  device_unusable,
  device_usable,
  action_succeeded,
  action_failed,
  stop_failed,
  attribute_changed,
  warning_raised,
  warning_cleared,
  problem_raised,
  problem_cleared,
  test,
};

struct event_traits {
  std::string_view name;
  config::alert_severity severity;
  bool folds = false; // repeats may be held back and counted
  bool local = false; // not in the cluster's log: the node that observes it sends it
};
event_traits traits_of(event_type type);

struct event_position {
  log_index at{};
  std::uint64_t part = 0;
  auto operator<=>(const event_position&) const = default;
};

struct event {
  config::alert_event kind{};
  log_index at{};         // the log entry that reports it; for a local event, the last one applied
  std::uint64_t part = 0; // together with `at`, identifies the event
  stamp when{};
  std::string node{};
  std::string text{};                         // one line, for people
  std::map<std::string, std::string> facts{}; // by the names of Pacemaker's contract: "desc", "rc", "task" ...
  event_type type{};
  std::uint64_t repeats = 0; // of a summary: how many folded events it stands for, including itself

  [[nodiscard]] event_position position() const { return {at, part}; }
  bool operator==(const event&) const = default;
};
using event_ptr = std::shared_ptr<const event>;

} // namespace troupe::agents::alert
