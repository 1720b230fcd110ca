// Whether Pacemaker could manage resources on this machine.
#pragma once

#include <functional>
#include <string>

namespace troupe::env {

// `troupe takeover` keeps this file next to its record while neither cluster manager is in control.
inline constexpr const char* unfinished_takeover_file = "/var/lib/troupe-takeover/unfinished";

// Each string is the name of a unit, "pacemaker" or "pacemaker_remote", or is empty.
struct pacemaker_presence {
  std::string running{};
  std::string enabled{}; // starts at the next boot
  bool takeover_unfinished = false;
};

// Returns the latest result without blocking.
using pacemaker_reader = std::function<pacemaker_presence()>;

} // namespace troupe::env
