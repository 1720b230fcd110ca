// The progress of requests that take several steps. It is replicated, so it survives the client and the leader.
#pragma once

#include "messages/types/ids.hpp"

#include <cstdint>
#include <vector>

namespace troupe::command {

inline constexpr std::size_t max_restart_instances = 16'384;

struct restart_instance {
  resource_name resource{};
  node_name node{};
  bool due = false; // its turn has come, so it must stop
  bool operator==(const restart_instance&) const = default;
};

// How many instances must be back before a restart takes its next step.
struct restart_baseline {
  resource_name resource{};
  std::uint32_t running = 0, promoted = 0;
  bool operator==(const restart_baseline&) const = default;
};

enum class restart_state : std::uint8_t { running, resource_failed, node_lost, unmanaged };

// Only the kernel writes this. A restart that has succeeded has no record.
struct restart_progress {
  restart_state state{};
  std::vector<restart_instance> remaining{}; // not yet stopped
  std::vector<restart_baseline> awaited{};   // the restarted resources and their dependents
  node_name node{};                          // of the current step, or of the problem
  resource_name resource{};                  // of the problem
  bool operator==(const restart_progress&) const = default;
};

enum class rolling_step : std::uint8_t { check, drain, command, rejoin, restore };

// `troupe rolling` writes this before each step. The operator's command is not stored: it may contain secrets, and
// root must not resume a command that another user has written.
struct rolling_progress {
  std::uint64_t sequence = 0;         // compare-and-set: one more than the stored value
  std::vector<node_name> remaining{}; // the current node comes first
  rolling_step step{};
  log_index boot{};          // of the current node, before the command
  bool keep_standby = false; // the current node was in standby already
  node_name runner{};        // where `troupe rolling` runs; empty: it has stopped
  log_index runner_boot{};
  std::uint32_t runner_pid = 0;
  bool operator==(const rolling_progress&) const = default;
};

} // namespace troupe::command
