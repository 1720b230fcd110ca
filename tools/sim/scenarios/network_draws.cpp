#include "tools/sim/scenarios/incidents.hpp"

#include <array>

namespace troupe::sim {

using namespace std::chrono_literals;

static duration network_fault_start(random_source& random) {
  return 20s + std::chrono::milliseconds{static_cast<std::int64_t>(random.below(10'000))};
}

void draw_mtu_black_hole(scenario& s, random_source& random) {
  constexpr std::array<std::int64_t, 4> sizes{576, 1000, 1280, 1400};
  auto at = network_fault_start(random);
  s.plan.push_back({at, {}, faults::mtu_black_hole{sizes[random.below(sizes.size())]}});
  s.plan.push_back({at + 40s, 20s, faults::power_loss{s.machines[random.below(s.machines.size())]}});
}

void draw_network_failures(scenario& s, random_source& random) {
  bool second = false;
  for (auto at = network_fault_start(random); at < s.faults_for; at += 30s, second = !second)
    s.plan.push_back({at, 20s, faults::network_fails{second, random.below(3) != 0}});
}

void draw_renumbering(scenario& s, random_source& random) {
  auto at = network_fault_start(random) + 30s;
  for (const auto& machine : s.machines) s.plan.push_back({at, 2s, faults::power_loss{machine}});
  s.plan.push_back({at, {}, faults::renumbering{}});
  s.plan.push_back({at, 30s, faults::partition{}});
}

} // namespace troupe::sim
