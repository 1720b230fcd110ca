// Checks that a node runs on request, for `troupe drill`, `device test` and `debug-start`.
//
// The client repeats a question until its answer is complete. So no message waits for an agent, and an interrupted
// client leaves no queue behind.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <array>
#include <optional>
#include <string>
#include <tuple>

namespace troupe::console {

enum class check_task : std::uint8_t {
  resource,     // could it start on this node?
  device,       // could this node fence with it?
  probe,        // does the resource run here although the cluster has not started it?
  start_result, // of a debug start
  new_address,  // is this IP address in use? The subject is IP/PREFIX
  stability,    // has the resource stayed up here, and passed a monitor after that?
};

// For check_task::stability, counted from the end of the last start, promotion or demotion.
inline constexpr std::chrono::seconds stability_time{10};

struct check_question {
  check_task task{};
  std::uint64_t run = 0;   // random; questions with the same run, task and subject share one result
  log_index entry{};       // the node first applies the log up to here; for start_result, the action
  std::string interface{}; // of new_address; may be empty
  bool operator==(const check_question&) const = default;
};

enum class check_kind : std::uint8_t {
  node,
  agent,
  validate,
  unit,
  program,
  secret,
  device,
  plug,
  probe,
  start,
  interface, // of an address
  command,   // the resource's key `drill`, or a track
  monitor,   // of check_task::stability
};
inline const char* check_name(check_kind kind) {
  constexpr std::array names{"node", "agent", "validate-all", "unit",      "program", "secret", "device",
                             "plug", "probe", "start",        "interface", "command", "monitor"};
  return names.at(static_cast<std::size_t>(kind));
}

enum class check_result : std::uint8_t {
  passed,
  skipped, // the check does not apply
  warning,
  inconclusive, // it failed, but a dependency is not active on this node
  unchecked,
  failed,
};

inline constexpr std::size_t max_check_output = 128 * 1024; // bytes

struct check_line {
  check_kind kind{};
  check_result result{};
  std::string item{};                 // the agent, unit, program, secret or plug
  std::string detail{};               // for display
  node_name target{};                 // of a plug
  resource_name missing_dependency{}; // it is not active on this node, and may provide files
  std::optional<std::int32_t> exit_code{};
  std::string output{}; // of the agent
  bool operator==(const check_line&) const = default;
};

// Equal for the same check of a resource on two nodes that lack the same dependency. If that check passes on one of
// them, the dependency does not explain a failure on the other.
inline auto conditions_of(const check_line& line) {
  return std::tuple(line.kind, line.item, line.missing_dependency);
}

} // namespace troupe::console
