// What nodes have and resources use, as the engine's numbers: capacity, and the attributes by which colocations go.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/scheduler/engine/facts.hpp"

#include <set>
#include <string>

namespace troupe::scheduler {

// Where a resource goes hangs on where all others are.
bool capacity_counts(const config::cluster& c);

// These two: `f` has the nodes and the primitives of `c`, in its order; the second one its colocations, too.
void add_capacity(facts& f, const config::cluster& c);
void add_shared_attributes(facts& f, const cluster::state& s, const config::cluster& c);

// What a guest's machine needs before it can start, by the names of resources and groups: that cannot be on the guest.
std::set<std::string> needed_by_machine(const config::model& whole, const resource_name& machine);

} // namespace troupe::scheduler
