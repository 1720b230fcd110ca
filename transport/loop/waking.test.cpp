// A loop that has priority, as the daemon's has, and a thread without that wakes it.
#include "transport/loop/event_loop.hpp"

#include <doctest/doctest.h>

#include <chrono>
#include <ctime>
#include <sched.h>

namespace troupe::waking_test {

using namespace std::chrono_literals;

bool stay_on(int processor) {
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(static_cast<std::size_t>(processor), &one);
  return ::sched_setaffinity(0, sizeof one, &one) == 0;
}

std::chrono::nanoseconds used_by_this_thread() {
  timespec t{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
  return std::chrono::seconds{t.tv_sec} + std::chrono::nanoseconds{t.tv_nsec};
}

TEST_CASE("a loop with priority does not spin for who has woken it, on a processor that they share") {
  loop::event_loop l;
  int processor = ::sched_getcpu();
  bool raised = false;
  l.call([&] {
    sched_param first{};
    first.sched_priority = ::sched_get_priority_min(SCHED_RR);
    raised = stay_on(processor) && ::sched_setscheduler(0, SCHED_RR, &first) == 0;
  });
  if (!raised) MESSAGE("without the right to priority this shows less");
  auto used = 1h + 0ns;
  std::thread([&] {
    if (!stay_on(processor)) return;
    for (int i = 0; i < 3; ++i) l.call([&] { used = used_by_this_thread(); });
  }).join();
  CHECK(std::chrono::duration_cast<std::chrono::milliseconds>(used).count() < 100);
}

} // namespace troupe::waking_test
