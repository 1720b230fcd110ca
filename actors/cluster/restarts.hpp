// Restarts that an operator has requested (feature::restarts).
//
// The kernel marks the instances of one node as due. The planner treats a due instance like one with outdated
// parameters: it stops its dependents, stops it, and starts them all again. No target role changes, so an interrupted
// restart cannot leave a resource stopped. Rejected: a client that sends `stop`, waits, and sends `start`.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The entry that made this instance due for a restart, if it is due.
std::optional<log_index> restart_due(const state& s, const resource_name& resource, const node_name& node);

namespace rules {

refusal check_restart(const state& s, const command::directive& c);
command::restart_progress begin_restart(const state& s, const command::directive& c);
void advance_restarts(transaction& t); // after every command
void abort_restarts(transaction& t, const resource_name& failing, const node_name& node);
void forget_aborted_restarts(transaction& t, const resource_name& cleaned); // empty: of all resources

} // namespace rules
} // namespace troupe::cluster
