#include "tools/agent_call/clock.hpp"

#include <thread>

namespace troupe::agent_call {

instant monotonic_now() {
  return instant{std::chrono::duration_cast<duration>(std::chrono::steady_clock::now().time_since_epoch())};
}

bool wait_until(instant deadline, const std::function<bool()>& condition) {
  constexpr std::chrono::milliseconds poll_interval{10};
  while (!condition()) {
    if (monotonic_now() >= deadline) return false;
    std::this_thread::sleep_for(poll_interval);
  }
  return true;
}

} // namespace troupe::agent_call
