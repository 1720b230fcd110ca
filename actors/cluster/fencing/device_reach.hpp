// Which fence devices can be used, as far as the nodes have said. No rule of the kernel reads it.
#pragma once

#include "actors/cluster/changes.hpp"

namespace troupe::cluster {

// The node has reported that it cannot use the device.
bool has_trouble_with(const state& s, const node_name& node, const config::fence_device& device);

// The executor has reported a fault of the device, or of this target's plug; or that plug is distrusted.
bool cannot_fence(const state& s, const node_name& executor, const config::fence_device& device,
                  const node_name& target);

// The node has reported that one of the three SBD disks of the device has failed.
bool has_failed_disk(const state& s, const node_name& node, const config::fence_device& device);

// The change can alter the answers above.
bool concerns_device_reach(const change& c);

// Of a node that is lost or dead: a device would say again that it is off. Not where the last one failed, or where
// only an operator could tell.
bool death_can_be_proved_again(const state& s, const node_name& node);

} // namespace troupe::cluster
