// A resource that accepts `power` but not `reboot` stays blocked when its node reboots without being fenced, as after a
// power cut. The cluster then drains that node and fences it, to get the proof from the fence device.
//
// Everything here is derived from the state, so a new leader continues where the old one stopped.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// After every fencing level has failed, the node runs resources for this long before it is drained again.
inline constexpr std::chrono::minutes power_cycle_retry{5};

// The node is online, fencing it would unblock a resource, and it can be fenced without harm once it is drained.
// A node with `always-fence` cannot be drained: it runs a workload that the cluster does not manage.
bool needs_power_cycle(const state& s, const node_name& node);

// Nothing runs on the node's present boot, and all probes have answered.
bool is_drained(const state& s, const node_name& node);

// Only one node is drained at a time, and only if its fencing could start at once.
std::optional<node_name> node_to_drain(const state& s);

// When the next pause after a failed power cycle ends.
std::optional<stamp> next_power_cycle_retry(const state& s);

} // namespace troupe::cluster
