// What the machines' calendars show: nearly the same, but in one world of five. There each machine draws its own
// trouble: minutes, hours or years ahead or behind, also before 1970, or no battery, so that the calendar begins in
// 1970 at each boot and is set right some time later, perhaps while that machine leads.
#pragma once

#include "tools/sim/kernel.hpp"

#include <vector>

namespace troupe::sim {

inline constexpr duration calendar_skew = std::chrono::milliseconds{50}; // at most, either way, where all is well

class calendars {
public:
  calendars(const kernel& k, bool may_be_wrong);
  // Called when the machine begins to boot.
  void booted(kernel& k, machine_index m);

private:
  struct one {
    duration off{};
    bool no_battery = false;
    bool shown = false; // it was set for the first time
  };
  std::vector<one> all_;
  random_source random_;
};

} // namespace troupe::sim
