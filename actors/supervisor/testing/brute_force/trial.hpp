// Plays a scenario, and judges the cluster after each event.
#pragma once

#include "actors/supervisor/testing/brute_force/judge.hpp"

namespace troupe::supervisor::brute_force {

struct trial_result {
  std::optional<defect> found; // the first one, which ends the trial
  std::vector<event> applied;  // without the events that were not possible
  std::string history;         // the events, and the running instances after each
  bool retried = false;        // a failing start was retried until the trial's limit
};

trial_result play(const scenario& s);

} // namespace troupe::supervisor::brute_force
