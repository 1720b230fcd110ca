#include "tools/trouped/precedence.hpp"

#include "messages/types/text.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

namespace troupe::daemon {

namespace precedence_detail {

constexpr const char* own_score = "/proc/self/oom_score_adj";
constexpr int never = -1000, usual = 0;
constexpr rlim_t enough_files = 16'384;

// Whether RLIMIT_MEMLOCK concerns us. The kernel asks for a capability that root lacks in some containers; with a limit
// of nothing, only who has it can lock anything.
bool may_lock_without_limit() {
  rlimit before{};
  if (::getrlimit(RLIMIT_MEMLOCK, &before) != 0) return false;
  if (before.rlim_cur == RLIM_INFINITY) return true;
  rlimit none{0, before.rlim_max};
  if (::setrlimit(RLIMIT_MEMLOCK, &none) != 0) return false;
  alignas(64) std::array<char, 64> some{};
  bool locked = ::mlock(some.data(), some.size()) == 0;
  ::setrlimit(RLIMIT_MEMLOCK, &before);
  return locked;
}

} // namespace precedence_detail

using namespace precedence_detail;

precedence::precedence() {
  lock_memory();
  live_longest();
  open_many();
}

// Under a limit only what is there already: later, memory beyond it would be refused to us, which ends the daemon.
void precedence::lock_memory() {
  bool all = may_lock_without_limit();
  if (::mlockall(MCL_CURRENT | MCL_ONFAULT | (all ? MCL_FUTURE : 0)) != 0)
    return lacks(all ? "memory is not locked" : "memory is not locked because of RLIMIT_MEMLOCK", errno);
  locks_all_ = all;
  if (!all) lacks("new memory is not locked because of RLIMIT_MEMLOCK", 0);
}

void precedence::live_longest() {
  int before = usual;
  std::ifstream(own_score) >> before;
  usual_score_ = std::to_string(std::max(before, usual)); // less was meant for us alone
  std::ofstream score(own_score);
  errno = 0;
  score << never << std::flush;
  if (!score) lacks("no OOM protection", errno);
}

void precedence::open_many() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= enough_files) return;
  usual_files_ = files.rlim_cur; // who uses select() cannot have more
  files.rlim_cur = std::min(files.rlim_max, enough_files);
  if (::setrlimit(RLIMIT_NOFILE, &files) != 0) lacks("cannot raise the open file limit", errno);
}

void precedence::over_others(const std::function<void()>& make) {
  sched_param first{}, normal{};
  first.sched_priority = ::sched_get_priority_min(SCHED_RR);
  if (::sched_setscheduler(0, SCHED_RR, &first) != 0) return make(); // who raises the loop's thread tells why
  make();
  ::sched_setscheduler(0, SCHED_OTHER, &normal);
}

bool precedence::try_to_raise_this_thread() {
  sched_param first{};
  first.sched_priority = ::sched_get_priority_min(SCHED_RR);
  return ::sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &first) == 0;
}

void precedence::raise_this_thread() {
  if (!try_to_raise_this_thread()) lacks("no real-time CPU priority", errno);
}

void precedence::lacks(const std::string& what, int error_number) {
  missing_.push_back(error_number == 0 ? what : what + " (" + std::strerror(error_number) + ")");
}

std::string precedence::missing() const {
  return join_names(missing_, "; ");
}

} // namespace troupe::daemon
