// Keeps the records of outages in step with the rest of the state. docs/reference/outages.md has the rules. No other
// rule reads these records, and they never cause a refusal.
//
// Each resource has the terms in which its instances served (terms.hpp). After each command, for the resources whose
// rows it has touched (scope.hpp):
//   1. An instance that serves (serving.hpp) begins a term, which ends the outage of its resource.
//   2. Whatever the command tells about an instance that did not serve shortens its term (evidence.hpp, absences.hpp).
//   3. Time that no term covers any longer goes to an outage with the same cause (bookkeeper.hpp, grouping.hpp).
//   4. The actions on resources that are down become steps (steps.hpp), and the changes notices (notices.hpp).
//
// Rejected: deriving outages from the history. Each node keeps another part of it, and an entry does not say whether
// another instance still serves.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// After the effect of an accepted command.
void follow_outages(transaction& t, const command::command& c);

} // namespace troupe::cluster::outage_rules
