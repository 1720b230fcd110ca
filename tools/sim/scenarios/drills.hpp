// Drills: optional draws in which an operator follows a script on a small, fixed cluster. Each puts a resource into an
// unknown state and checks one rule against what really runs. The seed draws the timing; the usual judges run too.
#pragma once

#include "tools/sim/observer.hpp"

#include <memory>

namespace troupe::sim {

class world;
struct world_options;

class drill : public observer {
public:
  virtual void start(world& w) = 0;
};

// Null if the options ask for no drill. Otherwise sets the drill's cluster in `options`.
std::unique_ptr<drill> prepare_drill(world_options& options);

} // namespace troupe::sim
