// One event that alerts report. docs/reference/alerts.md lists the types.
#pragma once

#include "messages/command/updates.hpp"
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
  bool ends_fault = false;
};
event_traits traits_of(event_type type);

using event_position = troupe::command::event_position;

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
  // Set if the event reports the end of a fault of this severity. The recipients of such faults get it too.
  std::optional<config::alert_severity> ends_fault{};
  bool of_one_instance = false;         // a success of one clone instance, which ends no failure of the others
  bool repeats_outage = false;          // the messages about an outage say the same
  std::uint64_t outage = 0;             // that it begins, continues or ends
  std::vector<std::string> resources{}; // of that outage
  bool is_local = false;                // not in the cluster's log: the node that observes it sends it

  [[nodiscard]] std::string fact(const char* name) const { return facts.contains(name) ? facts.at(name) : ""; }
  [[nodiscard]] event_position position() const { return {at, part}; }
  bool operator==(const event&) const = default;
};
using event_ptr = std::shared_ptr<const event>;

} // namespace troupe::agents::alert
