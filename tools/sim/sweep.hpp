// Many seeds, one verdict: a violation names the seed, the line that replays it and its story. The report
// also lists what the seeds did not exercise.
#pragma once

#include "tools/sim/run.hpp"

namespace troupe::sim {

inline constexpr std::size_t max_failed = 20;

struct sweep_options {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::size_t machines = 0; // 0: each seed draws the number
  duration faults_for = std::chrono::seconds{120};
  duration quiet_for = std::chrono::seconds{60};
  std::optional<theme> of{}; // unset: each seed draws its own
  std::set<std::string> plants{};
  draws drawn{};
  bool basic = false;  // the seeds select no optional draws
  std::size_t most_failed = max_failed;
};

struct sweep_report {
  std::uint64_t seeds = 0;
  std::vector<run_report> failed; // stops at most_failed; with a plant where that is found: the last
  tally effects;
  absences away;
  std::vector<gap> gaps;
};

world_options options_of_seed(std::uint64_t seed, const sweep_options& how);

sweep_report sweep(const sweep_options& how, const invariant_registry& invariants,
                   const std::function<void(const run_report&)>& after_each = {});

// The command that runs the same again.
std::string replay_line(std::uint64_t seed, const sweep_options& how);
// For people: what was violated, when, and the lines that led there.
std::string tell_story(const run_report& report);
// "fault, how often" lines, in a fixed order.
std::string show(const tally& effects);

} // namespace troupe::sim
