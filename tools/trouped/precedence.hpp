// What the daemon needs to stay awake while the machine is short of memory or processor time: a node that does not
// answer for `tolerate` is fenced, however healthy its services are. Only for the daemon itself: its children, and so
// all services, get what any other program has.
//
// - Its memory is locked, so that nobody waits for the swap or for its program to be read again. Pages are locked when
//   they are first used: stacks and reserves that are never touched cost nothing. The price: what of the program has
//   never run yet is read from the disk once. To lock all of it would triple what the daemon takes.
// - The kernel kills anybody else first when memory runs out.
// - The loop's thread and the journal's run before all usual threads (SCHED_RR; sched(7)). The kernel keeps a twentieth
//   of each second for the others, whatever we do. The threads that think do not: a plan may be late, an answer not.
// - It may have a stream to each of a thousand nodes, which the usual limit of open files does not allow.
//
// Without root all but the last is left out. Rejected: the same by keys of the systemd unit. Services would inherit
// them, and a daemon that is started by other means would go without.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace troupe::daemon {

class precedence {
public:
  precedence(); // memory: before there are threads

  // Threads that are made meanwhile have priority; what they make as well.
  void over_others(const std::function<void()>& make);
  // This thread alone has it, and nothing that it makes.
  void raise_this_thread();

  // What children are to write into their oom_score_adj.
  [[nodiscard]] const std::string& usual_score() const { return usual_score_; }
  // How many files they may have open; 0: as many as we.
  [[nodiscard]] std::uint64_t usual_files() const { return usual_files_; }
  // For the log: what could not be had, and why. Empty: all of it is there.
  [[nodiscard]] std::string missing() const;

private:
  void lock_memory();
  void live_longest();
  void open_many();
  void lacks(const std::string& what, int error_number);

  std::string usual_score_;
  std::uint64_t usual_files_ = 0;
  std::vector<std::string> missing_;
};

} // namespace troupe::daemon
