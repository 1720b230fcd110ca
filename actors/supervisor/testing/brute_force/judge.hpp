// Compares the running instances with the promises of docs/reference/placement.md.
#pragma once

#include "actors/supervisor/testing/brute_force/scenario.hpp"

namespace troupe::supervisor::brute_force {

enum class defect_kind : std::uint8_t {
  broken_rule,
  outage,           // a resource or primary is down, although it could run together with everything that runs
  wrong_priority,   // the same, at the cost of lower priorities or optional resources
  missing_instance, // a clone could have one more instance or primary without any move
  harm,             // a healthy instance was disturbed needlessly, or for a resource that must not disturb it
  endless,          // the actions or the placements do not end
  disruptive_retry, // retries of a failing start stop healthy resources too often
  error,            // the kernel refused a command, or an assertion failed
};
std::string_view name_of(defect_kind kind);

struct defect {
  defect_kind kind{};
  std::string text;
};

struct observation {
  layout before;               // when the last event happened
  layout since;                // every instance that has run since then
  layout running;              // now
  layout assigned;             // used only to tell where a failing start is retried
  bool has_had_faults = false; // the last event was a failure or a promotion score, or one is in effect
};

// The most serious defect.
std::optional<defect> judge(const config::cluster& c, const std::vector<event>& in_effect, const observation& seen);

} // namespace troupe::supervisor::brute_force
