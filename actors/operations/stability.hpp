// Before a step that cannot be undone, the instances that it relies on must have stayed up for console::stability_time,
// and must then have passed a monitor. Pure.
//
// Each instance's node keeps that time, and brings the monitor forward when it is asked. So an instance that has run
// for long causes no wait, and a long monitor interval does not lengthen it.
#pragma once

#include "actors/operations/core.hpp"

namespace troupe::operations {

// Why a step cannot be taken.
struct hindrance {
  cause why{};
  bool is_final = false;               // otherwise the operation waits
  std::vector<check_request> checks{}; // for decision::checks
};

// Waits, or ends the operation as failed.
decision held_up(hindrance by);

// Unset: all of these instances are stable, or the level is too low to ask. Of more than max_checks instances, those
// that have changed last are checked.
std::optional<hindrance> instability_of(const context& c, std::vector<cluster::holder_key> instances);

// The working instances on the node that the cluster manages.
std::vector<cluster::holder_key> managed_instances_on(const cluster::state& s, const node_name& node);

// For a drained node that is about to go. Each awaited resource needs one stable instance elsewhere, which is a primary
// if it must have one. So does each other resource for which the node is the last fallback. An instance that has
// crashed during the drain ends the operation, although the cluster has restarted it.
std::optional<hindrance> unstable_successor(const context& c, const node_name& node,
                                            const std::vector<awaited_resource>& awaited);

} // namespace troupe::operations
