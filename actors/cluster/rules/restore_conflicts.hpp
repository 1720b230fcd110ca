// A restore must not undo a request that its preview did not show.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The directives and attributes that were written after `c.restored.as_of`, and that `c` would replace or bypass. They
// are named for an operator: "db: start or stop request".
std::vector<std::string> restore_conflicts(const state& s, const command::config_set& c);

} // namespace troupe::cluster
