// Turns the test of a fence device on this node into check lines. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/fencing/device_work.hpp"
#include "messages/console/checks.hpp"

namespace troupe::console::checks {

// A test must not occupy the only session of a device while a node is being fenced.
bool is_fencing_in_progress(const cluster::state& s);

std::vector<check_line> lines_of_test(const cluster::state& s, const own_knowledge& known,
                                      const fencing::device_status& tested);

// The log has the same faults of the device from this node as `known`.
bool is_health_published(const cluster::state& s, const own_knowledge& known, const device_name& device);

} // namespace troupe::console::checks
