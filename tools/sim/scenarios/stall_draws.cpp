#include "tools/sim/scenarios/stall_draws.hpp"

namespace troupe::sim {

namespace {

duration stall_time(random_source& random, int least_seconds, int most_seconds) {
  const auto spread = random.below(static_cast<std::uint64_t>(most_seconds - least_seconds) * 1000);
  return std::chrono::seconds{least_seconds} + std::chrono::milliseconds{static_cast<std::int64_t>(spread)};
}

} // namespace

void draw_long_stall(scenario& s, random_source& random) {
  const auto node = s.machines[random.below(s.machines.size())];
  const auto at = stall_time(random, 15, 20);
  const auto kind = random.below(2) == 0 ? fault_kind{faults::disk_hangs{node}} : faults::tcp_blocked{node};
  s.plan.push_back({at, {}, kind});
  s.plan.push_back({at + stall_time(random, 1, 5), {}, faults::service_dies{node, {}, false}});
}

void draw_disk_freezes(scenario& s, random_source& random) {
  const auto first = s.machines[random.below(s.machines.size())];
  s.plan.push_back({stall_time(random, 20, 25), stall_time(random, 5, 9), faults::disk_hangs{first}});
  const auto at = stall_time(random, 50, 55);
  for (const auto& node : s.machines) s.plan.push_back({at, stall_time(random, 45, 52), faults::disk_hangs{node}});
}

void draw_one_way_links(scenario& s, random_source& random) {
  const auto count = s.machines.size();
  if (count < 2) return;
  for (auto at = stall_time(random, 15, 20); at < s.faults_for; at += stall_time(random, 35, 40)) {
    const auto from = random.below(count);
    const auto to = (from + 1 + random.below(count - 1)) % count;
    s.plan.push_back({at, stall_time(random, 20, 25), faults::partition{{s.machines[from]}, {s.machines[to]}, true}});
  }
}

} // namespace troupe::sim
