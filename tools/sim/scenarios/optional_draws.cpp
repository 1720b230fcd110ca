#include "tools/sim/scenarios/optional_draws.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/machines/sbd_disk.hpp"
#include "tools/sim/scenarios/drill_faults.hpp"
#include "tools/sim/scenarios/fencing_draws.hpp"
#include "tools/sim/scenarios/network_draws.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "tools/sim/scenarios/site_draws.hpp"
#include "tools/sim/scenarios/stall_draws.hpp"
#include "tools/sim/scenarios/watchdog_draws.hpp"

#include <algorithm>

namespace troupe::sim {

namespace {

struct optional_draw {
  std::string_view name;
  // Gets the plan without its final heal. Null if the draw only changes the cluster or the world.
  void (*change_plan)(scenario&, random_source&) = nullptr;
};

std::vector<optional_draw> optional_draws() {
  return {
      // Fencing
      {"queued-off"},
      {"failing-stops", draw_failing_stops},
      {"fence-outage", draw_fence_outage},
      {"power-only", draw_power_only},

      // Stalled nodes
      {"long-stall", draw_long_stall},
      {"disk-freezes", draw_disk_freezes},
      {"one-way-links", draw_one_way_links},

      // Networks
      {"mtu-black-hole", draw_mtu_black_hole},
      {two_networks_draw, draw_network_failures},
      {"renumbering", draw_renumbering},

      // Restored snapshots and recovery
      {"restored-snapshot", plan_restored_snapshot},
      {"forked-snapshot", plan_forked_snapshot},
      {"recover", plan_recovery},

      // Resources in an unknown state
      {"renames", plan_maybe_unfenced_node},
      {"moved-by-hand", plan_unfenced_node},
      {"adoption", plan_slow_probes},
      {"late-node", plan_late_node},
      {"slow-dependent", plan_no_faults},

      // Upgrades
      {"raise-level"},

      // The survival forecast
      {"promised-loss", plan_no_faults},
      {"promised-site-loss", plan_no_faults},

      // Sites
      {"sites", draw_site_faults},
      {"undeclared-sites", draw_site_faults},

      // Watchdogs and live migration
      {"watchdog-close", draw_watchdog_close},
      {"watchdog-no-magic-close", draw_watchdog_close},
      {"watchdog-nowayout", draw_watchdog_nowayout},
      {"watchdog-shutdown", draw_watchdog_shutdown},
      {"watchdog-stop", draw_watchdog_stop},
      {"watchdog-migration", draw_watchdog_migration},
      {"watchdog-survivor", draw_watchdog_survivor},
      {"migration-lands"},
      {"sbd", draw_sbd},
      {"sbd-missing", draw_sbd_missing},

  };
}

random_source stream_of_draw(std::uint64_t seed, std::string_view name) {
  constexpr std::uint64_t fnv_prime = 0x100'0000'01b3;
  for (char c : name) seed = (seed ^ static_cast<unsigned char>(c)) * fnv_prime;
  return random_source{seed};
}

} // namespace

std::vector<std::string_view> optional_draw_names() {
  std::vector<std::string_view> names;
  for (const auto& d : optional_draws()) names.push_back(d.name);
  return names;
}

void add_optional_draws(scenario& s, std::uint64_t seed, const draws& drawn) {
  for (const auto& d : optional_draws()) {
    if (d.change_plan == nullptr || !drawn.has(d.name)) continue;
    TROUPE_ASSERT(!s.plan.empty() && std::holds_alternative<faults::heal>(s.plan.back().what), "a plan ends with heal");
    s.plan.pop_back();
    auto random = stream_of_draw(seed, d.name);
    d.change_plan(s, random);
    std::erase_if(s.plan, [&](const fault& f) { return f.at >= s.faults_for; });
    std::ranges::stable_sort(s.plan, {}, &fault::at);
    s.plan.push_back({s.faults_for, {}, faults::heal{}});
  }
}

} // namespace troupe::sim
