// Restarts that an operator has requested.
//
// Each step marks the instances of one node as due. The planner treats a due instance like one with outdated
// parameters: it stops its dependents, stops it, and starts them all again. No target role changes, so an interrupted
// restart cannot leave a resource stopped. Rejected: a client that sends `stop`, waits, and sends `start`.
//
// The leader checks each step of the operation (actors/operations/restart.cpp). The kernel takes the steps only of a
// directive that has no open operation behind it (operations/progress_directives.hpp).
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// The entry that made this instance due for a restart, if it is due.
std::optional<log_index> restart_due(const state& s, const resource_name& resource, const node_name& node);

std::vector<resource_name> restarted_resources(const state& s, const std::string& subject);
command::restart_baseline healthy_instances(const state& s, const resource_name& resource);
// nullptr: every resource has as many healthy instances as before the restart.
const command::restart_baseline* first_not_back(const state& s, const command::restart_progress& p);
// Forgets the instances that have stopped. Aborts the restart after the loss of a node or in maintenance.
void note_restart_progress(const state& s, command::restart_progress& p);
void take_restart_step(const state& s, command::restart_progress& p); // some instances remain

namespace rules {

refusal check_restart(const state& s, const command::directive& c);
command::restart_progress begin_restart(const state& s, const command::directive& c);
void advance_restarts(transaction& t); // after every command
void abort_restarts(transaction& t, const resource_name& failing, const node_name& node);
void forget_aborted_restarts(transaction& t, const resource_name& cleaned); // empty: of all resources

} // namespace rules
} // namespace troupe::cluster
