// Measures whether this replica's log advances: how long its journal writes take, and how far it lags.
//
// Stall time is counted only while the cluster commits without this node. If all disks stall together, nothing is
// committed and nothing is counted. The stalled node keeps the count itself, so a leader change does not reset it.
#pragma once

#include "actors/consensus/effects.hpp"
#include "actors/consensus/options.hpp"

#include <deque>
#include <optional>

namespace troupe::consensus {

class own_progress {
public:
  own_progress(const options& limits, instant now); // `limits` outlives this object

  void journal_opened(instant now);                  // opening the journal is the first measured write
  void write_issued(sync_token newest, instant now); // a repeated token is ignored
  void write_finished(sync_token token, instant now);
  void journal_closed();
  void nothing_to_commit(instant now) { advanced_at_ = now; } // the log stands still, but not for a fault
  void snapshot_data_received() { network_stall_ = {}; }
  // Call after each step. `newest` is the last slot known to be chosen anywhere. Returns whether `chosen` advanced.
  bool observe(slot_number chosen, slot_number newest, instant now);

  // The time that the last write took, or that the oldest pending write has taken so far if that is longer.
  [[nodiscard]] duration write_latency(instant now) const;
  [[nodiscard]] bool disk_slow(instant now) const { return write_latency(now) >= limits_.slow_write; }
  [[nodiscard]] bool last_write_was_slow() const { return last_latency_ >= limits_.slow_write; }
  [[nodiscard]] duration disk_blocked_for(instant now) const; // writes are pending and none has finished
  [[nodiscard]] bool latency_outdated(instant now) const;
  [[nodiscard]] duration log_idle_for(instant now) const { return now - advanced_at_; }

  [[nodiscard]] stall_cause cause(instant now) const; // none until the stall has lasted options.stall_notice
  [[nodiscard]] bool over_limit() const;

private:
  struct pending_write {
    sync_token token;
    instant issued_at;
  };

  const options& limits_;
  std::deque<pending_write> pending_; // the replica stops writing when the disk is blocked for options.stall_limit
  sync_token issued_;
  instant finished_at_;
  duration last_latency_{};

  slot_number chosen_;
  slot_number newest_;
  instant advanced_at_;
  instant cluster_advanced_at_;
  duration disk_stall_{};
  duration network_stall_{};
};

} // namespace troupe::consensus
