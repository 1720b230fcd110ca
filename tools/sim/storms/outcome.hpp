// What one storm did to the services.
#pragma once

#include "messages/types/time.hpp"
#include "tools/sim/scenarios/fault.hpp"

#include <map>

namespace troupe::storms {

struct service_outcome {
  bool ran = false;   // before the storm; else nothing more is known of it
  bool twice = false; // it ran, or was promoted, on more machines than it may
  bool back = true;   // in the end it runs as often as before
  duration away{};    // the longest time in which it ran nowhere, or was promoted nowhere
};

struct storm_outcome {
  std::uint64_t seed = 0;
  std::vector<sim::fault> blows{};
  std::map<resource_name, service_outcome> services{}; // those that are to run
};

} // namespace troupe::storms
