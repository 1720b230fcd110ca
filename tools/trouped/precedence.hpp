// Keeps the daemon responsive when memory or CPU time is short. A node that does not answer for `tolerate` is fenced,
// even if its resources are healthy. Child processes, and so all resources, inherit none of these settings.
//
// - Memory is locked, so the daemon never waits for swap. Pages are locked on first use, so unused stacks cost nothing,
//   but code that has never run is still read from disk once. Locking everything would triple the memory use.
// - The OOM killer chooses any other process first.
// - The event loop, the journal and the process runner have real-time priority (SCHED_RR; sched(7)). Linux reserves 5%
//   of each second for other threads. Worker threads have normal priority, because a plan may be late but an answer may
//   not.
// - The limit of open files is raised, to allow a stream to each of a thousand nodes.
//
// All but the last need root. Rejected: the same settings in the systemd unit. Resources would inherit them, and a
// daemon that is started without systemd would lack them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace troupe::daemon {

class precedence {
public:
  precedence(); // locks the memory; call it before any thread starts

  // Threads that `make` starts have real-time priority, and pass it on to their own threads.
  void over_others(const std::function<void()>& make);
  // New threads and child processes do not inherit this priority.
  void raise_this_thread();
  // The same from any thread, at any time. A failure is not recorded.
  static bool try_to_raise_this_thread();

  // The oom_score_adj for child processes.
  [[nodiscard]] const std::string& usual_score() const { return usual_score_; }
  // The limit of open files for child processes. 0: the same as the daemon's.
  [[nodiscard]] std::uint64_t usual_files() const { return usual_files_; }
  // All memory is locked, also future memory.
  [[nodiscard]] bool locks_all() const { return locks_all_; }
  // For the log: the settings that failed, with their causes. Empty: none failed.
  [[nodiscard]] std::string missing() const;

private:
  void lock_memory();
  void live_longest();
  void open_many();
  void lacks(const std::string& what, int error_number);

  bool locks_all_ = false;
  std::string usual_score_;
  std::uint64_t usual_files_ = 0;
  std::vector<std::string> missing_;
};

} // namespace troupe::daemon
