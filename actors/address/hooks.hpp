// The actor that runs the hooks of all addresses on this node (docs/guide/hooks.md). It needs no quorum, and nothing
// waits for it but the exit of the daemon. The root runs it while there are hooks (actors/node/root_hooks.cpp).
//
// Each run has a scope of its own in the slice of its address. No slice is ever ended, so the processes that a run
// leaves behind live on.
#pragma once

#include "actors/address/hook_failure.hpp"
#include "actors/env/caf.hpp"
#include "actors/env/env.hpp"
#include "actors/watching/directory.hpp"
#include "agents/environment.hpp"

#include <set>

namespace troupe::address {

struct hook_settings {
  node_name self;
  caf::actor ledger;
  caf::actor_addr root; // gets hook_report
  agents::variable_map variables;
  std::set<resource_name> established; // their hooks were added later, and wait for the next change
};

// The actor also takes local_status and local_results.
struct daemon_leaves {};
struct finish_hooks {}; // answered with hooks_finished when the `stopped` hooks have run, or have had their time
struct hooks_finished {};

struct hook_report { // sent when it changes
  std::vector<hook_failure> failures{};
  bool is_needed = true; // false: the configuration has no hooks, and none is left to run
  bool operator==(const hook_report&) const = default;
};

// The parent monitors it.
caf::actor spawn_hooks(caf::event_based_actor* parent, env::environment* env, const watching::directory_ptr& directory,
                       hook_settings set);

} // namespace troupe::address
