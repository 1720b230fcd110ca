// The leader's actor for operations. It exists only while one is open, and holds no facts.
//
// It evaluates one operation at a time, and waits for the outcome of each step. So every decision sees all earlier
// ones.
#pragma once

#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/operations/evaluator.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::operations {

inline constexpr duration evaluation_interval = std::chrono::milliseconds{500}; // while the state does not change
inline constexpr duration provisional_interval = std::chrono::milliseconds{50}; // see evaluation::is_provisional
inline constexpr duration outcome_patience = std::chrono::seconds{5};
inline constexpr duration minor_update_interval = std::chrono::seconds{2};

struct coordinator_state {
  evaluator_parts parts;
  client_id client;
  std::uint64_t sequence = 0;
  std::set<log_index> open;
  log_index last; // evaluated in this round
  bool evaluating = false;
  bool changed = false;                  // since this round began
  std::optional<instant> awaits_outcome; // of `sequence`, until then
  instant round_began{}, earliest_round{}, next_minor_update{};
  duration round_interval = evaluation_interval;
  env::alarm alarm;
};
using coordinator_actor = caf::stateful_actor<coordinator_state, watching::observed<caf::event_based_actor>>;

caf::behavior coordinator(coordinator_actor* self, env::environment* env, evaluator_parts parts);

} // namespace troupe::operations
