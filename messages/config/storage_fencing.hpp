// Fence devices that shut a node out of a storage or a network (`proves = "storage"`), and what a node
// says about its being let in by them. What that proves is in actors/cluster/fencing/storage_access.hpp.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::config {

bool shuts_out(const fence_device& d);

bool switches_power_of(const fence_device& d, const node_name& n);
// All that shut it out; they act together. None for a witness.
std::vector<const fence_device*> storage_devices_of(const cluster& c, const node_name& n);
// A short text that changes with what they shut out: other devices, other disks, another key or port. Not with a
// password. Empty: there are none.
std::string storage_fingerprint(const cluster& c, const node_name& n);

// --- persistent reservations of SCSI ---
inline constexpr std::string_view scsi_agent = "fence_scsi", multipath_agent = "fence_mpath";
// Who has a key on the disks may write, and may take away the keys of others.
bool goes_by_keys(const fence_device& d);
// Its entry in `plugs`, else one that is made of its name.
std::string reservation_key(const fence_device& d, const node_name& n);

} // namespace troupe::config
