// Bugs that can be planted in the kernel, so that the checks which must find them are seen to find them. A plant spoils
// the state after apply(), beside the rules, so that the rules themselves know nothing of it; deterministic, so that the
// replicas go on agreeing.
#pragma once

#include "actors/cluster/rules/apply.hpp"
#include "tools/sim/plants/plant_set.hpp"

namespace troupe::cluster::kernel_plants {

using sim::plant, sim::plant_set;

void spoil_state(state& s, const command::command& c, applied& done, const plant_set& planted);
void spoil_operations(transaction& t, const plant_set& planted); // operation_plants.cpp
void spoil_sync_sets(transaction& t, const command::body& what, const plant_set& planted); // sync_set_plants.cpp

} // namespace troupe::cluster::kernel_plants
