#include "tools/sim/scenarios/drill_faults.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

static duration drill_delay(random_source& random, duration most) {
  return 1ms * static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(most / 1ms)));
}

void plan_no_faults(scenario& s, random_source&) {
  s.plan.clear();
}

void plan_unfenced_node(scenario& s, random_source& random) {
  nodes last{s.machines.back()}, others(s.machines.begin(), s.machines.end() - 1);
  s.plan = {{drill_begins, 35s + drill_delay(random, 10s), faults::fence_fails{}},
            {drill_begins + 1s, 40s + drill_delay(random, 30s), faults::partition{last, others}}};
}

void plan_maybe_unfenced_node(scenario& s, random_source& random) {
  s.plan.clear();
  if (random.below(2) == 0) plan_unfenced_node(s, random);
}

void plan_slow_probes(scenario& s, random_source& random) {
  s.plan.clear();
  for (const auto& node : s.machines)
    for (const auto* resource : {"fs", "db", "app"})
      s.plan.push_back(
          {drill_begins - 1s, 10s, faults::agent_slow{{node}, resource, "monitor", drill_delay(random, 5s)}});
}

void plan_late_node(scenario& s, random_source& random) {
  s.plan.clear();
  for (const auto& node : s.machines) s.plan.push_back({drill_begins, 1s, faults::power_loss{node}});
  if (random.below(4) != 0) s.plan.back().lasts += drill_delay(random, 40s);
}

} // namespace troupe::sim
