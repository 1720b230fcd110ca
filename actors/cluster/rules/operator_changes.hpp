// Records the latest operator change that would be missed if the log were discarded. Forked logs are compared by it
// (consensus/forks/fork_check.hpp).
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Called for each accepted command.
void note_operator_change(transaction& t, const command::command& c);

} // namespace troupe::cluster::rules
