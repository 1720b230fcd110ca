// The actor that runs checks on this node (messages/console/checks.hpp). It answers ask_node at once: with the result,
// or with `check_pending`.
//
// Resource checks have their own slots, so they never take one from a monitor or an action. A device is tested by its
// own actor, where fencing interrupts the test.
#pragma once

#include "actors/console/checks/resource_check.hpp"
#include "actors/env/clock.hpp"
#include "actors/node/node_main.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::console::checks {

inline constexpr std::size_t max_running_checks = 2;  // of resources, for all clients together
inline constexpr std::size_t max_waiting_checks = 16; // of addresses, which wait for their neighbours without a slot
inline constexpr std::size_t max_kept_checks = 256;
inline constexpr duration check_kept_for = std::chrono::minutes{2}; // after the last question
inline constexpr duration snapshot_valid_for = std::chrono::seconds{2};
inline constexpr duration max_publication_wait = std::chrono::seconds{3}; // of a device test, for its result in the log

using check_key = std::tuple<std::uint64_t, check_task, std::string>; // run, task, subject

struct kept_check {
  instant asked_at{};
  std::optional<resource_check> resource;
  bool running = false;
  std::uint64_t device_test = 0; // the number of the request; 0: none yet
  std::optional<instant> tested_at{};
};

// Shared by the checks of one run: copying the state for each of thousands of resources would stall the event loop.
struct snapshot {
  std::uint64_t run = 0;
  cluster::state_ptr state;
  eligibility where;
};

struct checker_state {
  env::environment* env = nullptr;
  resource::agent_place here;
  caf::actor root, troubles;
  std::map<check_key, kept_check> kept;
  std::shared_ptr<const snapshot> latest;
  std::array<bool, max_running_checks> slot_busy{};
  std::uint64_t calls = 0;
  env::alarm alarm;
};
using checker_actor = caf::stateful_actor<checker_state, watching::observed<caf::event_based_actor>>;

caf::behavior checker(checker_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      resource::agent_place here, caf::actor root, caf::actor troubles);

} // namespace troupe::console::checks
