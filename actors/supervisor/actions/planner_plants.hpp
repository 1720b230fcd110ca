// Bugs that the simulator can plant in the planning of actions. All are off in trouped.
#pragma once

namespace troupe::env {
class plant_hooks;
}

namespace troupe::supervisor {

struct planner_plants {
  bool ignores_replacements = false;    // a resource starts while the one it replaces is active
  bool unprobed_is_stopped = false;     // a resource whose probe has not answered counts as stopped
  bool trusts_late_nodes = false;       // what a node ran before a power cut counts as running
  bool waits_for_any_dependent = false; // a clone instance waits for dependents that use another instance
  const env::plant_hooks* hooks = nullptr;
};

} // namespace troupe::supervisor
