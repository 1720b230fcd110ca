// The director: on the leader, what sees to it that the cluster is as it should be. It lives while this node leads, and
// holds no facts of its own: a copy of the state that follows the log, and what is on its way to the log.
//
//   who is lost            loss_watch     -> NodeLost
//   where everything goes  place(), run by the planner beside it -> Assigned
//   what is due            ready(), through a supervisor per resource -> Act, Withdraw
//   who must be shot       fence_plan     -> FenceAttempt
//   who should vote        election       -> VotersElected
// Its commands have one client and one sequence, so that each one's outcome is known.
#pragma once

#include "actors/cluster/ledger/cluster_clock.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/detector/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "actors/supervisor/node_loss/late_nodes.hpp"
#include "actors/supervisor/node_loss/loss_watch.hpp"
#include "actors/supervisor/placement/pace.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "actors/supervisor/supervisor.hpp"
#include "actors/watching/observed.hpp"
#include "conf/timers.hpp"

namespace troupe::supervisor {

struct director_settings {
  node_name self;
  caf::actor ledger, replica, detector;
  bool just_started = false;   // this daemon has not joined yet
};

struct director_state {
  env::environment* env = nullptr;
  director_settings set;
  watching::directory_ptr directory;
  std::optional<cluster::mirror> follows;
  cluster::cluster_clock time;
  readiness ready;
  late_nodes late;
  std::vector<node_name> responding; // members that answer the heartbeat; sorted
  placing places;
  placement_pace pace;
  std::optional<loss_watch> losses;
  fence_plan fences;
  caf::actor planner;
  bool planner_follows = false;             // it has a state, and needs only what has changed since
  std::vector<cluster::delta_ptr> unplaced; // that
  std::map<resource_name, caf::actor> supervisors;

  client_id client;
  std::uint64_t sequence = 0;
  std::map<std::uint64_t, command::cell> acts_on_their_way; // by sequence
  std::optional<std::uint64_t> assigned_on_its_way;         // place() sees no state without it
  std::vector<command::command> outbox;
  std::vector<log_index> placing_causes;
  log_index placed_at{}, placing_at{}; // how far the last two placements have seen the log
  std::vector<voter> candidates;  // for a vote
  bool places_after_gate = false; // the latest placement; see placing::gate_has_opened()
  std::vector<voter> should_vote; // if all is well
  instant elect_at{};             // not before
  instant grow_at{};              // the same while there is one voter, and others are to join him
  instant place_at{}; // not before
  bool contacts_asked = false;
  env::alarm alarm;
};
using director_actor = caf::stateful_actor<director_state, watching::observed<caf::event_based_actor>>;

caf::behavior director(director_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       director_settings set);

} // namespace troupe::supervisor
