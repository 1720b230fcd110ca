// Does an agent switch the power of machines? Only then "off" proves that what ran there has ended.
//
// Many fence agents do something else: they shut a node out of a network or of a storage, ask it to end itself, or find
// out why it is silent. With Pacemaker these have their place beside a power switch. Here their "off" would be taken
// for a death while the machine lives, and `on` would give it its disks back.
//
// What an agent says of itself decides: `on` that is to be called by itself (automatic="1") lets a node in again, and
// without `status` nothing can be read back. A few describe themselves as if they were power switches, and are known by
// name; others are, for where they are not installed.
#pragma once

#include "agents/metadata.hpp"

#include <string>
#include <string_view>

namespace troupe::agents::fence {

// Why the agent proves nothing, one sentence that begins with its name; empty: it does. `described`: what it says of
// itself, nullptr where that is not known.
std::string no_proof(std::string_view agent, const metadata* described);

// It shuts a node out of a storage or a network, and lets it in again: it can give the proof `storage`.
bool shuts_nodes_out(std::string_view agent, const metadata* described);

struct proof_ability { // both answers above
  std::string no_proof;
  bool shuts_nodes_out = false;
  bool has_own_timeouts = false; // it has the parameter `disable_timeout`
};
proof_ability ability_of(std::string_view agent, const metadata* described);

// What to do about it.
inline constexpr std::string_view way_to_a_proof =
    "use a device that switches power: a BMC (fence_ipmilan, fence_redfish), a PDU "
    "(fence_apc_snmp), or the host of a virtual machine (fence_virsh)";

} // namespace troupe::agents::fence
