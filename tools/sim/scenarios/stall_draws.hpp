// Fault plans in which nodes answer but make no progress. Each adds to the plan.
#pragma once

#include "messages/types/random.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

// One node's disk hangs or its TCP is blocked until the final heal. A resource on that node fails meanwhile.
void draw_long_stall(scenario& s, random_source& random);
// One disk freezes briefly. Later all disks hang for a long time, and recover one by one.
void draw_disk_freezes(scenario& s, random_source& random);
// Links fail in one direction, one link at a time.
void draw_one_way_links(scenario& s, random_source& random);

// These three affect only clusters of two machines.
// One node receives nothing. It may also be unable to reach the fence devices.
void draw_deaf_peer(scenario& s, random_source& random);
// One node's disk hangs, and then the other node reboots.
void draw_reboot_beside_stall(scenario& s, random_source& random);
// The link and the fence devices fail together, and daemons restart before the devices return.
void draw_restart_during_cut(scenario& s, random_source& random);

} // namespace troupe::sim
