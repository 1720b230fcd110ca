// Disks that all machines share, with persistent reservations, and fence_scsi as Debian's behaves. A machine can put
// only its own key there, and take another one's away only while it has its own. Keys outlast a machine's power. The
// troubles of fence devices are this one's, too.
#pragma once

#include "tools/sim/machines/power_grid.hpp"

namespace troupe::sim {

inline constexpr std::string_view array_device = "disks"; // its name in the configuration

// What this call of fence_scsi will do. `keys`: who has one.
program_run plan_reservation(kernel& k, std::set<machine_index>& keys, const agents::command& call,
                             machine_index asked_by);

} // namespace troupe::sim
