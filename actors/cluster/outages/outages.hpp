// Keeps the records of outages in step with the rest of the state. docs/reference/outages.md has the rules. No other
// rule reads these records, and they never cause a refusal.
//
// After each command, the resources whose rows it has touched (scope.hpp) are compared with their `availability`:
//   1. One that has stopped serving (onset.hpp) joins an outage with the same cause, or begins one (grouping.hpp).
//   2. The actions on resources that are down become steps (steps.hpp).
//   3. One that serves again, or is no longer wanted, leaves its outage. The last one ends it.
//   4. The changes become notices for the alerts (notices.hpp).
//
// Rejected: deriving outages from the history. Each node keeps another part of it, and an entry does not say whether
// another instance still serves.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// After the effect of an accepted command.
void follow_outages(transaction& t, const command::command& c);

} // namespace troupe::cluster::outage_rules
