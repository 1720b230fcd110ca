#include "tools/sim/scenarios/incidents.hpp"

#include <algorithm>

namespace troupe::sim {

namespace {

// The judges allow half of the voters three turns to fence, and more time for a node that answers in part.
constexpr duration outlasts_judges = std::chrono::seconds{160};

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

void draw_deaf_peer(scenario& s, random_source& random) {
  if (s.machines.size() != 2) return;
  const auto index = random.below(2);
  const auto &deaf = s.machines[index], &healthy = s.machines[1 - index];
  const auto at = stall_time(random, 10, 15);
  s.faults_for = std::max(s.faults_for, at + outlasts_judges);
  s.plan.push_back({at, s.faults_for - at, faults::partition{{healthy}, {deaf}, true}});
  if (random.below(3) != 0) s.plan.push_back({at, s.faults_for - at, faults::fence_fails{{healthy}}});
}

void draw_reboot_beside_stall(scenario& s, random_source& random) {
  if (s.machines.size() != 2) return;
  const auto index = random.below(2);
  const auto at = stall_time(random, 10, 15);
  s.faults_for = std::max(s.faults_for, at + outlasts_judges);
  s.plan.push_back({at, {}, faults::disk_hangs{s.machines[index]}});
  const auto reboot_at = at + stall_time(random, 7, 12);
  s.plan.push_back({reboot_at, stall_time(random, 1, 3), faults::power_loss{s.machines[1 - index]}});
}

void draw_restart_during_cut(scenario& s, random_source& random) {
  if (s.machines.size() != 2) return;
  const auto at = stall_time(random, 10, 15);
  const auto outage = stall_time(random, 15, 40);
  s.plan.push_back({at, outage, faults::fence_fails{}});
  s.plan.push_back({at, s.faults_for - at, faults::partition{{s.machines[0]}, {s.machines[1]}}});
  const auto first = random.below(2);
  for (std::uint64_t i = 0, count = 1 + random.below(2); i < count; ++i)
    s.plan.push_back({at + stall_time(random, 4, 14), std::chrono::milliseconds{300},
                      faults::daemon_restart{s.machines[(first + i) % 2]}});
}

} // namespace troupe::sim
