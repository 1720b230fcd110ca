#include "tools/sim/scenarios/incidents.hpp"

#include "tools/sim/scenarios/dice.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

static duration incident_start(random_source& random) {
  return time_between(random, 30s, 85s);
}

nodes all_except(const scenario& s, const node_name& node) {
  auto others = s.machines;
  std::erase(others, node);
  return others;
}

void draw_storage_outage(scenario& s, random_source& random) {
  const auto at = time_between(random, 25s, 60s), lasts = time_between(random, 30s, 60s);
  const bool unkillable = one_in(random, 2);
  for (auto left = unkillable ? 1 + random.below(2) : mount_count; left > 0; --left) {
    const auto mount = "mount" + std::to_string(left);
    if (unkillable)
      s.plan.push_back({at, lasts, faults::agent_stuck{{}, mount, "", true}});
    else
      s.plan.push_back({at, lasts, faults::agent_hangs{{}, mount, "monitor"}});
  }
  for (int i = 0; i < 3; ++i)
    s.plan.push_back({at + time_between(random, 8s, 20s), {}, faults::service_dies{s.machines.front(), {}}});
}

void draw_check_failures(scenario& s, random_source& random) {
  auto everywhere = [&](duration at, const char* resource, bool check_only) {
    for (const auto& node : s.machines)
      s.plan.push_back({at, {}, faults::service_dies{node, resource, false, check_only}});
  };
  for (auto at = time_between(random, 30s, 50s); at < s.faults_for; at += time_between(random, 25s, 60s)) {
    everywhere(at, one_in(random, 2) ? "database" : "api1", one_in(random, 3));
    const auto then = at + time_between(random, 500ms, 5s);
    if (one_in(random, 3)) everywhere(then, "database", false);
    if (one_in(random, 2)) s.plan.push_back({then, 300ms, faults::daemon_restart{pick(random, s.machines)}});
  }
}

void draw_host_fault(scenario& s, random_source& random) {
  s.plan.push_back(
      {incident_start(random), time_between(random, 3s, 12s), faults::launch_fails{{pick(random, s.machines)}}});
}

void draw_wrong_plug(scenario& s, random_source& random) {
  s.plan.push_back({0s, {}, faults::wrong_plug{{pick(random, s.machines)}}});
}

void draw_failing_on(scenario& s, random_source& random) {
  const auto at = incident_start(random);
  s.plan.push_back({at, time_between(random, 10s, 25s), faults::fence_on_fails{}});
  s.plan.push_back({at, 10s, faults::pause{pick(random, s.machines)}});
}

void draw_dead_devices(scenario& s, random_source&) {
  s.plan.push_back({0s, {}, faults::fence_fails{}});
}

void draw_firewall(scenario& s, random_source& random) {
  const auto& node = pick(random, s.machines);
  fault f{incident_start(random), time_between(random, 10s, 60s), faults::port_closed{all_except(s, node), {node}}};
  if (one_in(random, 2)) f.what = faults::partition{all_except(s, node), {node}, true};
  s.plan.push_back(std::move(f));
}

void draw_ups_shutdown(scenario& s, random_source& random) {
  const auto at = incident_start(random);
  s.plan.push_back({at, 30s, faults::agent_slow{{pick(random, s.machines)}, "", "stop", 3s}}); // within the timeouts
  for (const auto& node : s.machines)
    s.plan.push_back(
        {at + time_between(random, 0s, 1s), time_between(random, 15s, 25s), faults::machine_shutdown{node}});
}

void draw_reboot(scenario& s, random_source& random) {
  s.plan.push_back(
      {incident_start(random), time_between(random, 1s, 15s), faults::machine_shutdown{pick(random, s.machines)}});
}

void draw_witness_down(scenario& s, random_source& random) {
  if (s.machines.size() < 3) return;
  const auto& witness = s.machines.back();
  const auto at = time_between(random, 15s, 20s);
  s.plan.push_back({at, s.faults_for - at, faults::power_loss{witness, true}});
  const auto others = all_except(s, witness);
  const auto& node = pick(random, others);
  fault reboot{at + time_between(random, 15s, 20s), time_between(random, 1s, 10s), faults::machine_shutdown{node}};
  if (one_in(random, 2)) reboot.what = faults::power_loss{node};
  s.plan.push_back(std::move(reboot));
}

static void enable_units(scenario& s, duration at) {
  for (const auto* resource : {"service01", "service02", "front-2"})
    s.plan.push_back({at, {}, faults::boot_starts{{}, resource}});
}

void draw_late_units(scenario& s, random_source& random) {
  const auto at = time_between(random, 30s, 40s);
  enable_units(s, at);
  s.plan.push_back({at, 1s, faults::power_loss{pick(random, s.machines)}});
}

void draw_enabled_units(scenario& s, random_source& random) {
  enable_units(s, 10s);
  for (auto at = time_between(random, 15s, 30s); at < s.faults_for; at += time_between(random, 30s, 45s))
    s.plan.push_back({at, 1s, faults::power_loss{pick(random, s.machines)}});
}

void draw_switch_outage(scenario& s, random_source& random) {
  s.plan.push_back({incident_start(random), time_between(random, 4s, 25s), faults::partition{}});
}

void draw_power_cut(scenario& s, random_source& random) {
  const auto at = incident_start(random);
  const auto& late = pick(random, s.machines);
  for (const auto& node : s.machines)
    s.plan.push_back({at, node == late ? time_between(random, 10s, 40s) : 1s, faults::power_loss{node, true}});
}

void draw_isolation(scenario& s, random_source& random) {
  const auto at = incident_start(random), lasts = time_between(random, 30s, 50s);
  const auto& node = pick(random, s.machines);
  s.plan.push_back({at, lasts, faults::partition{{node}, all_except(s, node)}});
  s.plan.push_back({at, lasts, faults::fence_fails{{node}}});
  s.plan.push_back({at, lasts, faults::agent_slow{{node}, "", "stop", 30s}});
  if (one_in(random, 2)) s.plan.push_back({at + time_between(random, 1s, 8s), lasts, faults::daemon_restart{node}});
}

void draw_even_split(scenario& s, random_source& random) {
  auto shuffled = s.machines;
  if (shuffled.size() < 2) return;
  bool partly_fenceable = one_in(random, 2);
  for (auto at = time_between(random, 20s, 30s); at + 30s < s.faults_for; at += time_between(random, 50s, 60s)) {
    random.shuffle(shuffled);
    const auto middle = shuffled.begin() + std::ssize(shuffled) / 2;
    const auto lasts = time_between(random, 15s, 30s);
    s.plan.push_back({at, lasts, faults::partition{nodes(shuffled.begin(), middle), nodes(middle, shuffled.end())}});
    partly_fenceable = !partly_fenceable;
    if (partly_fenceable && shuffled.size() > 2)
      s.plan.push_back({at, lasts, faults::fence_fails{{shuffled.front(), shuffled.back()}}});
  }
}

void draw_brief_cuts(scenario& s, random_source& random) {
  for (auto at = time_between(random, 20s, 35s); at + 25s < s.faults_for; at += time_between(random, 30s, 50s)) {
    const auto& node = pick(random, s.machines);
    const auto lasts = time_between(random, 6s, 15s);
    s.plan.push_back({at, lasts, faults::partition{{node}, all_except(s, node)}});
    if (one_in(random, 2))
      s.plan.push_back({at + lasts + time_between(random, 0s, 8s), 100ms, faults::daemon_restart{node}});
  }
}

void draw_mass_loss(scenario& s, random_source& random) {
  if (s.machines.size() < 3) return;
  const auto third = s.machines.begin() + 2;
  const auto at = incident_start(random);
  s.plan.push_back({at, time_between(random, 8s, 16s),
                    faults::partition{nodes(s.machines.begin(), third), nodes(third, s.machines.end())}});
}

void draw_flapping(scenario& s, random_source& random) {
  for (auto at = time_between(random, 15s, 25s); at < s.faults_for; at += time_between(random, 6s, 20s)) {
    const auto lasts = time_between(random, 200ms, one_in(random, 2) ? 2s : 6s);
    s.plan.push_back({at, lasts, faults::pause{pick(random, s.machines)}});
  }
}

void draw_daemon_crashes(scenario& s, random_source& random) {
  for (auto at = time_between(random, 20s, 30s); at < s.faults_for; at += time_between(random, 15s, 30s))
    s.plan.push_back({at, time_between(random, 500ms, 8s), faults::daemon_restart{pick(random, s.machines)}});
}

void draw_false_alarms(scenario& s, random_source& random) {
  constexpr std::int64_t generic_error = 1, not_running = 7;
  for (auto at = time_between(random, 20s, 30s); at < s.faults_for; at += time_between(random, 20s, 35s)) {
    const auto& node = pick(random, s.machines);
    s.plan.push_back({at, time_between(random, 3s, 10s),
                      faults::agent_fails{{node}, "", "monitor", one_in(random, 4) ? generic_error : not_running}});
    s.plan.push_back({at + time_between(random, 12s, 20s), {}, faults::service_dies{node, {}}});
  }
}

void draw_slow_disks(scenario& s, random_source& random) {
  const auto at = incident_start(random), lasts = time_between(random, 10s, 20s);
  for (const auto& node : s.machines)
    s.plan.push_back({at, lasts, faults::disk_slow{node, time_between(random, 30ms, 200ms)}});
}

void draw_bad_disk(scenario& s, random_source& random) {
  const auto forgetful = forgetful_machines(s); // they must stay a minority
  const auto node = forgetful.empty() ? pick(random, s.machines) : pick(random, forgetful);
  for (auto at = time_between(random, 15s, 25s); at < 70s; at += time_between(random, 25s, 35s)) {
    s.plan.push_back({at, time_between(random, 4s, 8s), faults::disk_sync_fails{node}});
    s.plan.push_back({at + time_between(random, 8s, 14s), 1s, faults::power_loss{node}});
  }
  s.plan.push_back({time_between(random, 95s, 105s), 2s, faults::disk_replaced{node}});
}

std::set<node_name> forgetful_machines(const scenario& s) {
  std::set<node_name> found;
  for (auto& f : s.plan)
    std::visit(
        [&]<class K>(const K& kind) {
          using namespace faults;
          if constexpr (std::is_same_v<K, disk_sync_fails> || std::is_same_v<K, disk_bit_flip> ||
                        std::is_same_v<K, disk_replaced>)
            found.insert(kind.node);
        },
        f.what);
  return found;
}

} // namespace troupe::sim
