// The keeper of this machine's watchdog ("node/watchdog"): drives the device as guard.hpp says. It runs only where
// node.toml names a device.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/watchdog/guard.hpp"
#include "actors/watching/observed.hpp"

#include <string>

namespace troupe::watchdog {

struct own_session { // from the root, at each join
  session_id session;
  caf::actor executor; // knows what was stopped without a leader
};
// From the root; see the functions of the guard with the same names.
struct let_go {};
struct let_go_if_unleased {};
struct withdraw_lease {};
struct stopped {
  std::set<guard::instance> instances;
};

struct keeper_settings {
  node_name self;
  caf::actor ledger;
  planted_bugs bugs{};
};
struct keeper_state {
  env::environment* env = nullptr;
  keeper_settings set;
  std::unique_ptr<guard> core;
  caf::actor executor;
  bool reported_lease = false; // to the executor
  std::string trouble;         // why the device cannot be armed
  std::string disarm_trouble;
  env::alarm alarm;
};
using keeper_actor = caf::stateful_actor<keeper_state, watching::observed<caf::event_based_actor>>;

caf::behavior keeper(keeper_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     keeper_settings set);

} // namespace troupe::watchdog
