#include "tools/sim/scenarios/optional_draws.hpp"

#include <algorithm>

#include "messages/types/assert.hpp"
#include "tools/sim/machines/sbd_disk.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/drill_faults.hpp"
#include "tools/sim/scenarios/fencing_draws.hpp"
#include "tools/sim/scenarios/incidents.hpp"
#include "tools/sim/scenarios/lasting_faults.hpp"
#include "tools/sim/scenarios/network_draws.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "tools/sim/scenarios/site_draws.hpp"
#include "tools/sim/scenarios/stall_draws.hpp"
#include "tools/sim/scenarios/watchdog_draws.hpp"

namespace troupe::sim {

namespace draw_table {

enum class form : std::uint8_t {
  feature,  // changes the cluster or the world
  incident, // adds faults; in a basic run it is the whole plan
  script,   // replaces the plan, and usually the cluster
};

// A seed selects at most one draw of a family.
enum class family : std::uint8_t { none, nodes, fencing, networks };

struct row {
  std::string_view name;
  form is;
  std::uint64_t odds; // one seed in so many selects it; 0: only on request
  void (*change_plan)(scenario&, random_source&) = nullptr; // gets the plan without its final heal
  std::size_t least_machines = 1;
  family of = family::none;
};

const std::vector<row>& rows() {
  using enum form;
  static const std::vector<row> all{
      {"weights", feature, 1},
      {"console", feature, 1},
      {"keys", feature, 1},
      {"small-limits", feature, 2},
      {"raise-level", feature, 20},
      // Nodes
      {"guests", feature, 6, nullptr, 5, family::nodes},
      {"compute-nodes", feature, 6, nullptr, 4, family::nodes},
      {"light", feature, 10, nullptr, 4, family::nodes},
      {"sites", feature, 4, draw_site_faults, 5, family::nodes},
      {"undeclared-sites", feature, 8, draw_site_faults, 5, family::nodes},
      {"capacity", feature, 8, nullptr, 2, family::nodes},
      {"always-even", feature, 2, nullptr, 4, family::nodes},
      // Resources
      {"constraints", feature, 4},
      {"convoys", feature, 8},
      {"migration-lands", feature, 8},
      {"shutdown-lock", feature, 8},
      {"checks", incident, 4, draw_check_failures},
      {"storage-outage", incident, 7, draw_storage_outage},
      {"host-fault", incident, 10, draw_host_fault},
      // Fencing
      {"queued-off", feature, 2},
      {"odd-watchdogs", feature, 3},
      {"storage", feature, 7, nullptr, 3, family::fencing},
      {"only-watchdogs", feature, 7, nullptr, 3, family::fencing},
      {"sbd", feature, 16, draw_sbd, 3, family::fencing},
      {"fencing-off", feature, 24, nullptr, 3, family::fencing},
      {"failing-stops", incident, 10, draw_failing_stops, 2, family::fencing},
      {"fence-outage", incident, 9, draw_fence_outage, 2, family::fencing},
      {"power-only", incident, 12, draw_power_only, 3, family::fencing},
      {"wrong-plug", incident, 16, draw_wrong_plug, 2, family::fencing},
      {"failing-on", incident, 10, draw_failing_on, 2, family::fencing},
      {"dead-devices", incident, 12, draw_dead_devices, 2, family::fencing},
      {"isolation", incident, 10, draw_isolation, 2},
      // Machines
      {"long-stall", incident, 16, draw_long_stall},
      {"disk-freezes", incident, 12, draw_disk_freezes},
      {"ups-shutdown", incident, 12, draw_ups_shutdown},
      {"reboot", incident, 6, draw_reboot},
      {"power-cut", incident, 10, draw_power_cut},
      // Networks
      {"one-way-links", incident, 10, draw_one_way_links, 2},
      {"firewall", incident, 12, draw_firewall, 2},
      {"switch-outage", incident, 8, draw_switch_outage, 2},
      {"mtu-black-hole", incident, 10, draw_mtu_black_hole},
      {two_networks_draw, incident, 10, draw_network_failures, 2, family::networks},
      {"renumbering", incident, 20, draw_renumbering, 2, family::networks},
      // This one needs the complete plan.
      {"unattended", feature, 1, add_unattended_phase},
      // Restored snapshots and recovery
      {"restored-snapshot", script, 40, plan_restored_snapshot, 2},
      {"forked-snapshot", script, 40, plan_forked_snapshot, 2},
      {"recover", script, 40, plan_recovery, 2},
      // Resources in an unknown state
      {"renames", script, 0, plan_maybe_unfenced_node},
      {"moved-by-hand", script, 0, plan_unfenced_node},
      {"adoption", script, 0, plan_slow_probes},
      {"late-node", script, 0, plan_late_node},
      {"slow-dependent", script, 0, plan_no_faults},
      // The survival forecast
      {"promised-loss", script, 0, plan_no_faults},
      {"promised-site-loss", script, 0, plan_no_faults},
      // Watchdogs
      {"watchdog-close", script, 0, draw_watchdog_close},
      {"watchdog-no-magic-close", script, 0, draw_watchdog_close},
      {"watchdog-nowayout", script, 0, draw_watchdog_nowayout},
      {"watchdog-shutdown", script, 0, draw_watchdog_shutdown},
      {"watchdog-stop", script, 0, draw_watchdog_stop},
      {"watchdog-migration", script, 0, draw_watchdog_migration},
      {"watchdog-survivor", script, 0, draw_watchdog_survivor},
      {"sbd-missing", script, 0, draw_sbd_missing},
  };
  return all;
}

random_source stream_of(std::uint64_t seed, std::string_view name) {
  constexpr std::uint64_t fnv_prime = 0x100'0000'01b3;
  for (char c : name) seed = (seed ^ static_cast<unsigned char>(c)) * fnv_prime;
  return random_source{seed};
}

bool selects(std::uint64_t seed, std::size_t machines, const row& d) {
  auto random = stream_of(~seed, d.name);
  return d.odds != 0 && machines >= d.least_machines && one_in(random, d.odds);
}

bool has_form(const draws& drawn, form wanted) {
  return std::ranges::any_of(rows(), [&](const row& d) { return d.is == wanted && drawn.has(d.name); });
}

} // namespace draw_table

std::vector<std::string_view> optional_draw_names() {
  std::vector<std::string_view> names;
  for (const auto& d : draw_table::rows()) names.push_back(d.name);
  return names;
}

bool has_script(const draws& drawn) {
  return draw_table::has_form(drawn, draw_table::form::script);
}

std::size_t machines_of_seed(std::uint64_t seed) {
  static constexpr std::array<std::size_t, 10> sizes{2, 2, 2, 3, 3, 3, 3, 4, 5, 5};
  auto random = draw_table::stream_of(seed, "machines");
  return pick(random, sizes);
}

draws draws_of_seed(std::uint64_t seed, std::size_t machines, const draws& requested, bool with_incidents) {
  using namespace draw_table;
  if (has_script(requested)) return requested.of(seed);
  auto names = requested.also();
  for (const auto& d : rows()) {
    if (!selects(seed, machines, d) || (!with_incidents && d.change_plan != nullptr)) continue;
    if (d.is == form::script) {
      if (requested.also().empty()) return draws({std::string(d.name)});
      continue;
    }
    auto excludes = [&](const row& other) { return other.of == d.of && names.contains(std::string(other.name)); };
    if (d.of == family::none || std::ranges::none_of(rows(), excludes)) names.emplace(d.name);
  }
  return draws(std::move(names)).of(seed);
}

void weigh_faults(scenario& s, std::uint64_t seed) {
  auto random = draw_table::stream_of(seed, "weights");
  static constexpr std::array<std::uint64_t, 8> of_seed{0, 0, 1, 1, 4, 16, 16, 16}; // sixteenths
  const auto level = pick(random, of_seed);
  if (level == 16) return;
  std::array<std::uint64_t, std::variant_size_v<fault_kind>> weights{};
  for (auto& weight : weights) weight = level * random.below(4);
  std::erase_if(s.plan, [&](const fault& f) { return f.at < s.faults_for && random.below(16) >= weights.at(f.what.index()); });
}

void add_optional_draws(scenario& s, std::uint64_t seed, const draws& drawn) {
  using namespace draw_table;
  if (!drawn.has("weights") && has_form(drawn, form::incident)) s.plan = {s.plan.back()};
  for (const auto& d : rows()) {
    if (d.change_plan == nullptr || !drawn.has(d.name)) continue;
    TROUPE_ASSERT(!s.plan.empty() && std::holds_alternative<faults::heal>(s.plan.back().what), "a plan ends with heal");
    s.plan.pop_back();
    auto random = stream_of(seed, d.name);
    d.change_plan(s, random);
    std::erase_if(s.plan, [&](const fault& f) { return f.at >= s.faults_for; });
    std::ranges::stable_sort(s.plan, {}, &fault::at);
    s.plan.push_back({s.faults_for, {}, faults::heal{}});
  }
}

} // namespace troupe::sim
