// Faults of the product that the simulator finds and that are not fixed yet. A run reports them, and does not fail.
//
// An entry matches one symptom together with its cause on the simulated machines, so that another bug with the same
// symptom still fails. Delete the entry with the fix. tests/simulated/sim_default_seeds.py has a seed for each entry.
#pragma once

#include "tools/sim/observer.hpp"

#include <span>

namespace troupe::sim {

struct internal_limits;

struct failure_context {
  std::string_view invariant;
  const evidence& seen;
  const situation& world; // at most a second after the violation
  const internal_limits& limits;
};

struct known_failure {
  std::string_view name;
  std::string_view fault;
  bool (*matches)(const failure_context&);
  bool ends_run = false; // the other judges' assumptions no longer hold
};

[[nodiscard]] std::span<const known_failure> known_failures();
[[nodiscard]] const known_failure* match_known_failure(const failure_context& context);

} // namespace troupe::sim
