// The script "swapped-plugs": two nodes have each other's plug. An operator tests one with `troupe fence`, and later
// the daemon of the other one dies while its resource keeps running.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

class world;
struct world_options;

class drill : public observer {
public:
  virtual void start(world& w) = 0;
};

std::unique_ptr<drill> prepare_swapped_plugs(world_options& options); // null unless the options ask for it

// The standard judges of availability do not apply: a healthy node loses power, and a failover is blocked.
invariant_registry invariants_for_swapped_plugs();

} // namespace troupe::sim
