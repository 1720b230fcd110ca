// Delayed deletions of attributes that a daemon has left behind. Defined in rules_findings.cpp.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Deletes these attributes when the node rejoins. The last node of `shutdown --all` cannot record that it has left, so
// resources would otherwise start on a value whose agent has stopped, and stop again when the delay ends.
void finish_delayed_deletions(transaction& t, const node_name& node);

} // namespace troupe::cluster::rules
