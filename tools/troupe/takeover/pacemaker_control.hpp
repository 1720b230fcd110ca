// Queries and controls Pacemaker through its own commands. Every function can be repeated.
#pragma once

#include "tools/troupe/takeover/cib_commands.hpp"
#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

std::string live_cib();
std::string stored_cib(const node_record& node); // it has no status
std::string pacemaker_status();                  // crm_mon's XML

// All nodes are online, all resources are probed, and no transition is running.
bool is_pacemaker_idle();
// The actions that would follow the end of maintenance.
std::vector<planned_action> pacemaker_plan();
// The same for a CIB with a status, after avoid_rebalancing().
std::vector<planned_action> forecast_pacemaker_plan(const std::string& cib);
// A resource that would stay managed in maintenance mode; empty: none.
std::string resource_exempt_from_maintenance();

// These two work on a copy, and need no running Pacemaker. The result is in maintenance mode.
std::string edited_cib(const std::string& cib, const command_list& commands);
std::string probed_cib(const std::string& cib); // every resource is recorded as stopped

// A node where Pacemaker runs outside maintenance mode; empty: none.
std::string node_with_active_pacemaker(const session& s);

// Adds a blocker for each node where Pacemaker was removed or masked.
void check_pacemaker_installed(session& s);

// Returns when maintenance mode is on every node's disk, and no action is running.
void pause_pacemaker(const session& s);
void resume_pacemaker(const session& s);

// Also disables the units. Pacemaker must be in maintenance.
void stop_pacemaker(const session& s);
void start_pacemaker(const session& s);
// Discards the results of the probes and the fail counts, and waits for new probes.
void repeat_probes(const session& s);
void enable_pacemaker(const session& s); // the units that were enabled before the takeover

// For a stopped Pacemaker. Also sets maintenance mode.
void edit_stored_cib(const session& s, const node_record& node, command_list commands);
void edit_live_cib(const session& s, command_list commands);
// Sets the default stickiness to 1 if that avoids actions.
void avoid_rebalancing(session& s);

} // namespace troupe::cli::takeover
