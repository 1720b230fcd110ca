// What replicas tell each other so that they can detect and resolve a forked log
// (actors/consensus/forks/fork_check.hpp).
#pragma once

#include "messages/consensus.hpp"

namespace troupe::consensus {

// A join or a configuration change. The latest one can be derived from the state, so it outlives log compaction.
struct milestone {
  log_index index{};
  std::uint64_t fingerprint = 0;
  auto operator<=>(const milestone&) const = default;
};

// Sent with every consensus message.
struct log_summary {
  log_index applied{};
  milestone latest{};
  session_id session{}; // the sender's latest join in its own log
  boot_id boot{};       // the boot of that join
  bool boot_is_running = false;
  bool sole_voter = false;
  slot_number chosen{};
  std::uint32_t era = 0;
  bool operator==(const log_summary&) const = default;
};

// Replaces all consensus messages between two replicas whose logs have forked.
struct fork_notice {
  journal_id sender{};
  journal_id receiver{};                  // a receiver with another journal ignores the notice
  bool can_lead = false;                  // the sender's log can continue without the receiver
  std::uint64_t offer = 0;                // not 0: the sender offers to give up its log
  std::uint64_t accepted = 0;             // the receiver's offer that the sender accepts
  std::optional<milestone> last_change{}; // the sender's latest operator change
  bool keeps_log = false;                 // only the sender's log has operator changes, so the sender will not yield
  bool operator==(const fork_notice&) const = default;
};

struct peer_message {
  std::variant<message, fork_notice> body;
  std::optional<log_summary> summary{}; // always set with a notice
  // The answer to a heartbeat from a daemon that replays its journal. The body is a pre-vote.
  bool replaying = false;
  bool operator==(const peer_message&) const = default;
};

} // namespace troupe::consensus
