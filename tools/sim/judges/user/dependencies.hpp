// How the resources of one configuration depend on each other.
#pragma once

#include "tools/sim/judges/excuses.hpp"

#include <map>

namespace troupe::sim {

struct dependencies {
  struct need {
    std::string resource;
    bool promoted = false;
    bool same_node = false;
    bool ordered = false;    // it must be ready before the start
    bool of_primary = false; // only the promoted role needs it
  };

  std::string group;
  std::vector<need> needs;  // it cannot serve without these
  resource_names tied;      // by mandatory constraints, in either direction: a dependent must stop before a restart
  resource_names waits_for; // `tied`, and whatever an optional or serial order puts in front of these
};

[[nodiscard]] std::map<std::string, dependencies> dependencies_in(const config::cluster& c);

} // namespace troupe::sim
