// Queries and controls the Troupe cluster through this node's daemon. Every function can be repeated.
#pragma once

#include "tools/troupe/takeover/instances.hpp"
#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

config::cluster recorded_configuration(const session& s);
config::cluster troupe_configuration(const session& s);
runtime_state troupe_runtime_state(const session& s);
attribute_list troupe_fail_counts(const session& s); // as Pacemaker's attributes
// Nothing unless the cluster has quorum, all nodes are online and probed, and no action is running.
std::optional<instance_map> troupe_instances(const session& s);
bool has_troupe_quorum(const session& s);
void request_fencing(const session& s, const std::string& node); // does not wait for the result
// Waits briefly until `troupe status` no longer warns of the takeover, or of the Pacemaker that it has stopped.
void await_end_of_warnings(const session& s);
bool is_troupe_in_maintenance(const session& s);

// Forms a cluster of the nodes alone, and waits until all are online.
void form_cluster(const session& s, const config::cluster& target);
// Starts the daemons that are not running, and waits until all nodes are online.
void await_troupe_nodes(const session& s);

// Returns when the cluster is in maintenance and no action is running.
void pause_troupe(const session& s);
void resume_troupe(const session& s);

// The cluster must be in maintenance.
void load_configuration(const session& s);
void set_runtime_state(const session& s, const runtime_state& changes);
// Waits for the probes. Returns the actions that would follow the end of maintenance.
std::vector<planned_action> troupe_plan(const session& s);

// Removes all resources from the configuration without stopping them, and waits until each node knows.
void release_resources(const session& s);
// Lets all daemons exit together, so that the last ones do not wait for quorum. A failure is ignored.
void request_shutdown(const session& s);

} // namespace troupe::cli::takeover
