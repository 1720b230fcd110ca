// What Troupe would do after a takeover. It applies the takeover's commands to a state in memory, and asks the
// daemon's own planner, so no daemon is needed. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "tools/troupe/takeover/fail_counts.hpp"
#include "tools/troupe/takeover/instances.hpp"

namespace troupe::cli::takeover {

inline constexpr std::size_t max_ban_trials = 32; // each needs a plan; further bans are kept without a trial

struct forecast_input {
  config::cluster configuration;
  runtime_state runtime{};
  instance_map instances{};
  std::vector<failure_ban> bans{}; // candidates
  stamp now{};
};

struct takeover_forecast {
  std::vector<planned_action> actions;
  std::vector<failure_ban> bans; // only those that prevent an action, because a ban outlasts a cleanup and a reboot
};

takeover_forecast forecast_takeover(const forecast_input& from);

// The state of a new cluster, before any node has joined.
cluster::state formed_state(const config::cluster& c, stamp now);

} // namespace troupe::cli::takeover
