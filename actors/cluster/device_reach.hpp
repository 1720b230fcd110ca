// Which fence devices can be used, as far as the nodes have said. No rule of the kernel reads it.
#pragma once

#include "actors/cluster/state.hpp"

#include <string_view>

namespace troupe::cluster {

// A node that cannot use a device has an attribute of this name, with the device's behind it. The value says why.
inline constexpr std::string_view fence_trouble_attribute = "trouble/fence/";

bool has_trouble_with(const state& s, const node_name& node, const config::fence_device& device);

// If the device works but not for one target, the attribute's name ends in DEVICE/TARGET.
struct fence_trouble_subject {
  device_name device;
  node_name target; // empty: the whole device
};
std::string fence_trouble_name(const fence_trouble_subject& subject);
fence_trouble_subject subject_of_fence_trouble(std::string_view attribute);

// The executor has reported a fault of the device, or of this target's plug.
bool cannot_fence(const state& s, const node_name& executor, const config::fence_device& device,
                  const node_name& target);

// A node on which one of three SBD disks has failed has an attribute of this name, followed by the device's name.
inline constexpr std::string_view failed_disk_attribute = "trouble/disk/";
bool has_failed_disk(const state& s, const node_name& node, const config::fence_device& device);

// Of a node that is lost or dead: a device would say again that it is off. Not where the last one failed, or where
// only an operator could tell.
bool death_can_be_proved_again(const state& s, const node_name& node);

} // namespace troupe::cluster
