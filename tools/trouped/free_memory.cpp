#include "tools/trouped/free_memory.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <fstream>
#include <malloc.h>
#include <mutex>
#include <sys/mman.h>
#include <unistd.h>
#include <utility>

namespace troupe::daemon {

namespace free_memory_detail {

constexpr std::chrono::seconds check_interval{2};
constexpr std::size_t min_growth = std::size_t{8} << 20;   // bytes, since the last release
constexpr std::size_t quiet_growth = std::size_t{1} << 20; // bytes in one interval; more means that a job still runs

// Without the pages of files. 0 if it is unknown.
std::size_t anonymous_bytes() {
  std::size_t size = 0, resident = 0, shared = 0;
  std::ifstream("/proc/self/statm") >> size >> resident >> shared;
  return (resident - shared) * static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
}

void release(bool is_locked) {
  if (is_locked) ::munlockall();
  ::malloc_trim(0);
  if (is_locked) ::mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT);
}

} // namespace free_memory_detail

std::jthread release_free_memory(bool is_locked) {
  return std::jthread([is_locked](const std::stop_token& stop) {
    using namespace free_memory_detail;
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any timer;
    auto least = anonymous_bytes(), previous = least;
    while (!timer.wait_for(lock, stop, check_interval, [&] { return stop.stop_requested(); })) {
      const auto now = anonymous_bytes();
      least = std::min(least, now);
      if (now > std::exchange(previous, now) + quiet_growth || now < least + min_growth) continue;
      release(is_locked);
      least = previous = anonymous_bytes();
    }
  });
}

} // namespace troupe::daemon
