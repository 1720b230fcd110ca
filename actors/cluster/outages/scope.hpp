// The resources whose outages a command may begin, change or end.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

struct scope {
  std::map<resource_name, std::set<holder_key>> resources{}; // each with the holders that the command has touched
  bool wishes_changed = false;                               // a resource may have become wanted or unwanted
};

// After the effect of the command.
[[nodiscard]] scope scope_of(const transaction& t, const command::command& c);

} // namespace troupe::cluster::outage_rules
