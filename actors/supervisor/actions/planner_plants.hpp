// Bugs that the simulator can plant in the planning of actions. All are off in trouped.
#pragma once

namespace troupe::supervisor {

struct planner_plants {
  bool ignores_replacements = false;     // a resource starts while the one it replaces is active
  bool unprobed_is_stopped = false;      // a resource whose probe has not answered counts as stopped
  bool trusts_late_nodes = false;        // what a node ran before a power cut counts as running
  bool waits_for_any_dependent = false;  // a clone instance waits for dependents that use another instance
  bool groups_wait_for_fenced = false;   // no group member starts until every fenced node has rejoined
  bool primary_waits_for_fenced = false; // no instance is promoted until every fenced node has rejoined
};

} // namespace troupe::supervisor
