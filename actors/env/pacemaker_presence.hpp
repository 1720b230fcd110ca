// Whether Pacemaker could manage resources on this machine.
#pragma once

#include <functional>
#include <string>

namespace troupe::env {

// Each member is the name of a unit, "pacemaker" or "pacemaker_remote", or is empty.
struct pacemaker_presence {
  std::string running{};
  std::string enabled{}; // starts at the next boot
};

// Returns the latest result without blocking.
using pacemaker_reader = std::function<pacemaker_presence()>;

} // namespace troupe::env
