// What is different about an agent that shuts a node out of a storage or a network (`proves = "storage"`).
#pragma once

#include "agents/metadata.hpp"
#include "messages/config/config.hpp"

#include <string>

namespace troupe::agents::fence {

// Why the device cannot give the proof that it is configured for, one sentence that begins with its agent's name;
// empty: it can. `described`: what the agent says of itself, nullptr where that is not known.
std::string unfit(const config::fence_device& d, const metadata* described);

// What the agent is told beside its action and its target. fence_scsi gets the target's key, which it would otherwise
// make of what corosync tells.
config::parameters parameters_for(const config::fence_device& d, const node_name& target);

} // namespace troupe::agents::fence
