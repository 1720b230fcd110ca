// The meaning of a log line, for programs that observe a daemon, such as the simulator's judges.
#pragma once

#include <cstdint>
#include <string_view>

namespace troupe::env {

enum class log_kind : std::uint8_t {
  none,
  internal_error, // a crashed actor, a halted ledger, or actions that the kernel keeps rejecting
  became_leader,
  leader_known, // another node, or this one before it may propose
  leader_unknown,
  quorum_lost,
  quorum_gained,
  joined,
  leave_failed,
  disk_failed,
  journal_discarded,
  partial_command_skipped,
  even_split, // exactly half of the voters is reachable
  split_fencing_failed,
  stopping_without_quorum,
  stopping_as_fenced,
  stopping_on_fork,
  self_stop_failed,
  alerts_dropped,
};

// The node begins to stop its resources on its own.
constexpr bool begins_self_stop(log_kind kind) {
  return kind == log_kind::stopping_without_quorum || kind == log_kind::stopping_as_fenced ||
         kind == log_kind::stopping_on_fork;
}

struct log_signal {
  log_kind kind = log_kind::none;
  std::string_view instance{}; // of self_stop_failed: "db", "db:1"
};

} // namespace troupe::env
