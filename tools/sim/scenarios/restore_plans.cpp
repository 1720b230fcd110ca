#include "tools/sim/scenarios/restore_plans.hpp"

#include <algorithm>

namespace troupe::sim {

namespace {

using namespace std::chrono_literals;

duration random_delay(random_source& random, std::chrono::milliseconds below) {
  return std::chrono::milliseconds{static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(below.count())))};
}

// With two nodes, the snapshot is taken while the restored node has the only vote.
void plan_restore(scenario& s, random_source& random, std::size_t count, duration network_late) {
  constexpr duration restore_at = 80s;
  auto others = s.machines;
  std::rotate(others.begin(), others.begin() + static_cast<std::ptrdiff_t>(random.below(others.size())), others.end());
  std::vector restored(others.end() - static_cast<std::ptrdiff_t>(count), others.end());
  others.resize(others.size() - count);
  s.plan.clear();
  if (others.empty()) return;
  s.faults_for = restore_at + network_late + 1s;
  s.plan.push_back({10s, 15s, faults::daemon_leaves{others.front()}});
  // A restart leaves the peer only its log snapshot to compare with.
  if (random.below(2) == 0) s.plan.push_back({55s, 1s, faults::daemon_restart{others.front()}});
  for (const auto& node : restored) {
    s.plan.push_back({20s, {}, faults::disk_snapshot{node}});
    if (random.below(2) == 0) s.plan.push_back({70s, 1h, faults::daemon_leaves{node}});
    s.plan.push_back({restore_at, {}, faults::disk_restored{node}});
    if (network_late > 60s && random.below(2) == 0)
      s.plan.push_back({restore_at + network_late - random_delay(random, 15s), 1s, faults::power_loss{node}});
  }
  s.plan.push_back({restore_at, network_late, faults::partition{restored, others}});
}

} // namespace

void plan_restored_snapshot(scenario& s, random_source& random) {
  plan_restore(s, random, 1, 8s + random_delay(random, 10s));
}

void plan_forked_snapshot(scenario& s, random_source& random) {
  auto quorum = s.machines.size() == 2 ? 1 : s.machines.size() / 2 + 1;
  plan_restore(s, random, quorum, restore_boot_grace + random_delay(random, 100s));
}

// One of the other nodes returns with its data, against the operator's promise.
void plan_recovery(scenario& s, random_source& random) {
  auto heir = random.below(s.machines.size());
  auto at = 20s + random_delay(random, 10s);
  s.plan.clear();
  s.faults_for = 60s;
  for (std::size_t i = 1; i < s.machines.size(); ++i) {
    const auto& node = s.machines[(heir + i) % s.machines.size()];
    auto off_for = 1s + random_delay(random, 20s);
    s.plan.push_back({at, off_for, i == 1 ? fault_kind{faults::power_loss{node}} : faults::disk_replaced{node}});
  }
  s.plan.push_back({at, {}, faults::recovered{s.machines[heir]}});
}

void plan_kept_fork(scenario& s, random_source& random) {
  if (s.machines.size() != 2) return plan_forked_snapshot(s, random);
  const auto first = random.below(2);
  const auto &restored = s.machines[first], &keeper = s.machines[1 - first];
  const auto late = restore_boot_grace + 15s + random_delay(random, 20s);
  const auto repaired = 80s + late + 40s;
  s.faults_for = repaired + 30s;
  s.plan = {{10s, 15s, faults::daemon_leaves{keeper}},
            {20s, {}, faults::disk_snapshot{restored}},
            {80s, late, faults::power_loss{keeper, true}},
            {80s, {}, faults::disk_restored{restored}},
            {80s, late, faults::partition{{restored}, {keeper}}},
            {repaired, 5s, faults::disk_replaced{restored}},
            {repaired, {}, faults::recovered{keeper}}};
}

void plan_early_snapshot(scenario& s, random_source& random) {
  const auto late = 10s + random_delay(random, 30s);
  const auto& founder = s.machines.front();
  s.faults_for = 100s + late + 1s;
  s.plan = {{40s, {}, faults::disk_snapshot{founder}},
            {100s, {}, faults::disk_restored{founder}},
            {100s, late, faults::partition{{founder}, {s.machines.begin() + 1, s.machines.end()}}}};
}

void plan_second_founding(scenario& s, random_source& random) {
  s.plan.clear();
  s.faults_for = 120s;
  for (const auto& node : s.machines) {
    const auto at = node == s.machines.back() ? 80s + random_delay(random, 10s) : duration{40s};
    s.plan.push_back({at, 1s + random_delay(random, 10s), faults::disk_replaced{node}});
  }
}

void plan_removed_seed(scenario& s, random_source& random) {
  const auto& removed = s.machines.back();
  const std::vector members(s.machines.begin(), s.machines.end() - 1);
  s.plan = {{20s, 30s, faults::daemon_leaves{removed}}};
  // A member that has missed the removal still takes the removed node for a peer.
  if (members.size() > 3) s.plan.push_back({22s, 30s + random_delay(random, 5s), faults::daemon_leaves{members[1]}});
  duration at = 70s;
  for (const auto& node : members) {
    auto others = members;
    std::erase(others, node);
    const auto off_for = 1s + random_delay(random, 3s);
    s.plan.push_back({at, off_for, faults::power_loss{node}});
    s.plan.push_back({at, 1s + random_delay(random, 30s), faults::partition{{node}, others}}); // it cannot join at once
    at += 60s;
  }
  s.faults_for = at;
}

bool rewrites_history(const scenario& s, const draws& drawn) {
  if (drawn.has(second_founding_draw) || drawn.has(removed_seed_draw)) return true;
  return std::ranges::any_of(s.plan, [](const fault& f) {
    return std::holds_alternative<faults::disk_restored>(f.what) || std::holds_alternative<faults::recovered>(f.what);
  });
}

} // namespace troupe::sim
