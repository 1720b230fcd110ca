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

} // namespace troupe::sim
