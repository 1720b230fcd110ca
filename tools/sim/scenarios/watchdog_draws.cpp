#include "tools/sim/scenarios/watchdog_draws.hpp"

namespace troupe::sim {

namespace watchdog_detail {

using namespace std::chrono_literals;

constexpr duration begins = 24s;

duration jitter(random_source& random) {
  return std::chrono::milliseconds{static_cast<std::int64_t>(random.below(1000))};
}

const node_name& second_of(const std::vector<node_name>& machines) {
  return machines[1 % machines.size()];
}

// From the other nodes and from its fence device.
void isolate(scenario& s, duration at, const node_name& node) {
  faults::partition cut{{node}, s.machines};
  std::erase(cut.to, node);
  s.plan.push_back({at, 70s, cut});
  s.plan.push_back({at, 70s, faults::fence_fails{{node}}});
}

config::cluster guarded_db(const std::vector<node_name>& machines) {
  config::cluster c;
  c.name = "simulated";
  c.fencing = config::fencing_policy::devices;
  c.no_quorum = config::no_quorum_policy::stop;
  c.boot_grace = 10s;
  auto& device = c.devices.emplace_back();
  device.name = device_name{"power"};
  device.agent = "fence_sim";
  device.targets = machines;
  std::ranges::sort(device.targets);
  device.timeout = 40s;
  device.budget = 60s;
  for (const auto& name : device.targets) c.nodes.emplace_back().name = name;
  auto& db = c.resources.emplace_back();
  db.name = resource_name{"db"};
  db.agent = {"ocf", "troupe", "simulated"};
  db.start_timeout = db.stop_timeout = db.promote_timeout = db.demote_timeout = 40s;
  auto& monitor = db.monitors.emplace_back();
  monitor.interval = monitor.timeout = 5s;
  using enum config::proof_kind;
  db.accepts = {power, reboot, operator_word, watchdog};
  c.locations.push_back({"db", machines.front(), score{100}});
  return c;
}

} // namespace watchdog_detail

void draw_watchdog_close(scenario& s, random_source& random) {
  using namespace watchdog_detail;
  const auto& node = s.machines.front();
  auto at = 12s + jitter(random);
  s.plan = {{at, 30s, faults::agent_slow{{node}, "db", "stop", 70s}},
            {at + 6s + jitter(random), 40s, faults::daemon_restart{node}},
            {at + 40s, 1s, faults::power_loss{node}}};
  isolate(s, at, node);
}

void draw_watchdog_nowayout(scenario& s, random_source&) {
  s.plan.clear();
}

void draw_watchdog_shutdown(scenario& s, random_source&) {
  using namespace watchdog_detail;
  s.plan = {{begins, 90s, faults::fence_fails{}},
            {begins + 2100ms, 80s, faults::daemon_restart{s.machines.front()}}}; // just after init has restarted it
}

void draw_watchdog_stop(scenario& s, random_source&) {
  using namespace watchdog_detail;
  s.plan = {{begins - 50ms, {}, faults::power_loss{s.machines.front()}}};
  isolate(s, begins - 50ms, s.machines.front());
}

void draw_watchdog_migration(scenario& s, random_source& random) {
  using namespace watchdog_detail;
  s.plan = {{begins - 1s, 10s, faults::agent_slow{{s.machines.front()}, "db", "migrate_to", 16s + jitter(random)}}};
  isolate(s, begins + 1s + jitter(random), second_of(s.machines));
}

void draw_watchdog_survivor(scenario& s, random_source& random) {
  using namespace watchdog_detail;
  const auto& survivor = s.machines.front();
  s.plan = {{begins, 30s, faults::agent_slow{{survivor}, "db", "stop", 30s}},
            {begins, 90s, faults::fence_fails{{survivor}}},
            {begins + jitter(random), 60s, faults::partition{{survivor}, {second_of(s.machines)}}}};
}

std::optional<watchdog_setup> watchdog_setup_of(const draws& drawn, const std::vector<node_name>& machines) {
  using namespace watchdog_detail;
  using enum watchdog_request;
  watchdog_setup setup{guarded_db(machines), {}};
  timed_request move_db{begins, move_db_to_n2};
  if (drawn.has("watchdog-shutdown")) {
    setup.requests = {{begins, maintenance}, {begins + 1s, shutdown}};
  } else if (drawn.has("watchdog-migration")) {
    setup.cluster.resources.front().migrate = 1min;
    setup.requests = {move_db};
  } else if (drawn.has("watchdog-stop") || drawn.has("watchdog-nowayout")) {
    setup.requests = {move_db};
  } else if (drawn.has("watchdog-survivor")) {
    setup.cluster.devices.front().params["takes"] = "16000";
  } else if (!drawn.has("watchdog-close") && !drawn.has("watchdog-no-magic-close")) {
    return std::nullopt;
  }
  return setup;
}

watchdog_driver watchdog_driver_of(const draws& drawn, machine_index machine) {
  if (drawn.has("odd-watchdogs")) return {.magic_close = machine.value != 0, .nowayout = machine.value == 1};
  return {.magic_close = machine.value != 0 || !drawn.has("watchdog-no-magic-close"),
          .nowayout = drawn.has("watchdog-nowayout")};
}

} // namespace troupe::sim
