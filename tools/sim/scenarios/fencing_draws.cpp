#include "tools/sim/scenarios/incidents.hpp"

#include <algorithm>

namespace troupe::sim {

namespace fencing_draw_detail {

constexpr std::chrono::milliseconds slow_switch{6000};
constexpr std::chrono::milliseconds slow_supply{9000}; // switches half way, after the executor has restarted
constexpr std::chrono::seconds silence_of_agents{20};  // fence_ipmilan waits so long for a dead BMC

duration seconds_between(random_source& random, std::uint64_t least, std::uint64_t most) {
  return std::chrono::milliseconds{static_cast<std::int64_t>(1000 * least + random.below(1000 * (most - least)))};
}

} // namespace fencing_draw_detail

void draw_failing_stops(scenario& s, random_source& random) {
  auto at = fencing_draw_detail::seconds_between(random, 30, 45);
  auto lasts = fencing_draw_detail::seconds_between(random, 6, 12);
  for (const char* action : {"monitor", "stop"}) s.plan.push_back({at, lasts, faults::agent_fails{{}, "", action}});
}

void draw_fence_outage(scenario& s, random_source& random) {
  auto at = fencing_draw_detail::seconds_between(random, 15, 25);
  auto middle = s.machines.begin() + std::ssize(s.machines) / 2;
  s.plan.push_back({at, fencing_draw_detail::seconds_between(random, 5, 40), faults::fence_fails{}});
  s.plan.push_back(
      {at, s.faults_for - at, faults::partition{nodes(s.machines.begin(), middle), nodes(middle, s.machines.end())}});
}

void draw_silent_devices(scenario& s, random_source& random) {
  const auto at = fencing_draw_detail::seconds_between(random, 20, 30);
  const auto lasts = fencing_draw_detail::seconds_between(random, 30, 50);
  const auto lost = random.below(s.machines.size());
  const auto& target = s.machines[lost];
  s.plan.push_back({at, lasts, faults::power_loss{target}});
  s.plan.push_back({at, lasts, faults::fence_fails{.target = {target}, .replaceable = true, .silent = true}});
  if (s.machines.size() < 3) return;
  auto cut_off = s.machines;
  std::erase(cut_off, target);
  cut_off.erase(cut_off.begin() + static_cast<std::ptrdiff_t>(random.below(cut_off.size())));
  s.plan.push_back({at, lasts, faults::fence_fails{.target = {target}, .asked_by = cut_off, .silent = true}});
}

void draw_power_only(scenario& s, random_source& random) {
  auto at = fencing_draw_detail::seconds_between(random, 20, 30);
  for (const auto& machine : s.machines)
    s.plan.push_back({at, fencing_draw_detail::seconds_between(random, 2, 6), faults::power_loss{machine}});
}

void draw_one_supply(scenario& s, random_source& random) {
  const auto& node = s.machines[random.below(s.machines.size())];
  auto at = fencing_draw_detail::seconds_between(random, 25, 35);
  for (auto later : {0, 55})
    s.plan.push_back({at + std::chrono::seconds{later}, std::chrono::seconds{20}, faults::pause{node}});
}

void adapt_to_fencing_draws(config::cluster& c, const draws& drawn) {
  bool slow = drawn.has("failing-stops") || drawn.has("fence-outage") || drawn.has("even-split") ||
              (drawn.has("restart-during-cut") && c.nodes.size() == 2);
  for (auto& d : c.devices) {
    if (slow || drawn.has("queued-off")) d.params["queues"] = "1";
    if (drawn.has("power-only") || drawn.has("interrupted-fencing")) d.reboot = true;
    if (drawn.has("one-supply")) d.reboot = d.name.text == "strip-1";
    if (drawn.has("promises")) d.params["monitor_logs_in"] = "1";
    if (drawn.has("tested-plugs")) d.reboot = true;
    if (drawn.has("last-resort")) d.last_resort = d.level == 2;
    if (drawn.has("silent-devices") || drawn.has("last-resort")) {
      d.timeout += fencing_draw_detail::silence_of_agents;
      d.budget += fencing_draw_detail::silence_of_agents;
    }
    const bool is_slow_supply = drawn.has("interrupted-fencing") && d.name.text == "strip-2";
    if (!slow && !is_slow_supply && !drawn.has("slow-devices")) continue;
    const auto takes = drawn.has("slow-devices") ? std::chrono::seconds{15}
                       : is_slow_supply          ? fencing_draw_detail::slow_supply
                                                 : fencing_draw_detail::slow_switch;
    d.params["takes"] = std::to_string(takes.count());
    d.timeout += takes;
    d.budget += takes;
  }
  if (!drawn.has("power-only")) return;
  auto plain = std::ranges::find_if(c.resources, [](const auto& r) { return !r.clone && !r.promotable; });
  if (plain != c.resources.end()) plain->accepts = {config::proof_kind::power};
}

} // namespace troupe::sim
