// How often place() runs while thousands of probes, starts or stops are reported.
//
// One run takes time in proportion to the number of resources, and so does the number of reports. After a few runs in
// quick succession, the next ones therefore wait for a pause that is also in proportion. This keeps the scheduler's
// share of the processor constant. Failures, node changes and operator requests never wait (placing::urgent).
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <cstddef>

namespace troupe::supervisor {

class placement_pace {
public:
  static constexpr std::size_t min_resources = 256; // with fewer, a run costs little more than a commit
  static constexpr duration pause_per_resource = std::chrono::microseconds{200}; // 10 to 20 times the cost of a run
  static constexpr int max_burst = 8;                                            // runs without a pause
  // While nodes probe, each run also computes the resources that cannot be assigned yet, and discards the result. The
  // last probe of a node is urgent, so the longer pause does not delay the end.
  static constexpr int probing_factor = 4;

  void ran(instant now, std::size_t resources, bool nodes_probe = false) {
    if (resources < min_resources) {
      next_ = {};
      return;
    }
    const duration pause =
        pause_per_resource * static_cast<duration::rep>(resources) * (nodes_probe ? probing_factor : 1);
    // Urgent runs count too, but they never lengthen the wait beyond one pause.
    next_ = std::min(std::max(next_, now - (max_burst - 1) * pause), now) + pause;
  }

  // The earliest time for a run that is not urgent.
  [[nodiscard]] instant next() const { return next_; }

private:
  instant next_{};
};

} // namespace troupe::supervisor
