// The drill "promised-loss", and its judge: when `status` promises to survive a loss, that loss is injected, and every
// resource must run again (I8).
//
// The seed draws a cluster with some weaknesses. The promise comes from a node's real status. The verdict comes from
// what really runs, and has no excuses. A cluster without weaknesses must give a promise.
// "promised-site-loss" does the same for a site, which goes dark or is cut off together with its fence devices.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

class world;
struct world_options;

class drill : public observer {
public:
  virtual void start(world& w) = 0;
};

std::unique_ptr<drill> prepare_promised_loss(world_options& options); // null unless the options ask for it

} // namespace troupe::sim
