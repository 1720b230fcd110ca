// Raises the level as level_raise.hpp decides. The actor exists only while the cluster is below known_level. It runs on
// every node, so that a new leader knows which joins were ordinary restarts, but only the leader proposes.
#pragma once

#include "actors/cluster/ledger/cluster_clock.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/supervisor/upgrade/level_raise.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::supervisor {

// Nothing may have stood in the way for this long. A downgraded daemon that has only just started joins meanwhile.
inline constexpr duration raise_calm_time = std::chrono::minutes{1};
inline constexpr duration raise_plan_interval = std::chrono::minutes{10}; // while the plan is not empty
inline constexpr duration raise_look_interval = std::chrono::seconds{10};

struct level_raiser_settings {
  node_name self;
  caf::actor ledger, replica;
  stamp::duration period{};
};

struct level_raiser_state {
  env::environment* env = nullptr;
  level_raiser_settings set;
  std::optional<cluster::mirror> follows;
  cluster::cluster_clock time;
  raise_timer timer{{}};
  bool leads = false;
  std::vector<node_name> responding; // sorted
  std::optional<instant> calm_since;
  instant next_store{}, next_plan{};
  std::optional<session_id> gave_up_at; // after an error, nothing is tried until a node joins or the leader changes
  client_id client;
  std::uint64_t sequence = 0;
  env::alarm alarm;
};
using level_raiser_actor = caf::stateful_actor<level_raiser_state, watching::observed<caf::event_based_actor>>;

caf::behavior level_raiser(level_raiser_actor* self, env::environment* env, const watching::directory_ptr& directory,
                           level_raiser_settings set);

} // namespace troupe::supervisor
