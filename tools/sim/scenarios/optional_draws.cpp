#include "tools/sim/scenarios/optional_draws.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/machines/sbd_disk.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/database_draws.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/incidents.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "tools/sim/scenarios/seed_deck.hpp"
#include "tools/sim/scenarios/site_draws.hpp"

#include <algorithm>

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
  std::uint64_t odds; // one seed in so many selects it; 0: only by the deck or on request
  void (*change_plan)(scenario&, random_source&) = nullptr; // gets the plan without its final heal
  std::size_t least_machines = 1;
  family of = family::none;
  void (*aim)(stage&) = nullptr;
};

constexpr duration opening_time = std::chrono::seconds{120};
constexpr duration forming_time = std::chrono::seconds{12};

// Without odds it needs a healthy cluster, and always belongs to the opening.
row aimed(std::string_view name, std::uint64_t odds, void (*aim)(stage&), std::size_t least_machines = 2) {
  return {name, form::incident, odds, nullptr, least_machines, family::none, aim};
}

void plan_no_faults(scenario& s, random_source&) {
  s.plan.clear();
}

const std::vector<row>& rows() {
  using enum form;
  static const std::vector<row> all{
      {"weights", feature, 1},
      {"console", feature, 1},
      {"keys", feature, 1},
      {"small-limits", feature, 2},
      {"raise-level", feature, 20},
      {"import", feature, 0},
      {"agent-questions", feature, 8},
      {"slow-boots", feature, 5},
      // Nodes
      {"guests", feature, 6, nullptr, 5, family::nodes},
      {"compute-nodes", feature, 6, nullptr, 4, family::nodes},
      {"light", feature, 10, nullptr, 4, family::nodes},
      {"sites", feature, 4, draw_site_faults, 5, family::nodes},
      {"undeclared-sites", feature, 8, draw_site_faults, 5, family::nodes},
      {"capacity", feature, 8, nullptr, 2, family::nodes},
      {"always-even", feature, 2, nullptr, 4, family::nodes},
      {"node-removal", feature, 6, nullptr, 3},
      {"request-costs", feature, 6, nullptr, 2},
      // Resources
      {"constraints", feature, 4},
      {"hard-placement", feature, 3, nullptr, 2},
      {"convoys", feature, 8},
      {"migration-lands", feature, 8},
      {"shutdown-lock", feature, 8},
      {"dampening", feature, 8},
      {"checks", incident, 4, draw_check_failures},
      {"storage-outage", incident, 7, draw_storage_outage},
      {"host-fault", incident, 10, draw_host_fault},
      {"false-alarms", incident, 16, draw_false_alarms},
      // Fencing
      {"storage-first", feature, 0},
      {"remote-devices", feature, 0},
      {"even-split", incident, 16, draw_even_split, 2, family::fencing},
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
      {"one-supply", incident, 10, draw_one_supply, 2, family::fencing},
      {"silent-devices", incident, 10, draw_silent_devices, 2, family::fencing},
      {"isolation", incident, 10, draw_isolation, 2},
      // Machines
      {"long-stall", incident, 16, draw_long_stall},
      {"disk-freezes", incident, 12, draw_disk_freezes},
      {"ups-shutdown", incident, 12, draw_ups_shutdown},
      {"reboot", incident, 6, draw_reboot},
      {"witness-down", incident, 0, draw_witness_down, 3},
      {"power-cut", incident, 10, draw_power_cut},
      {"enabled-units", incident, 0, draw_enabled_units},
      {"late-units", incident, 0, draw_late_units},
      {"daemon-crashes", incident, 12, draw_daemon_crashes},
      {"flapping", incident, 16, draw_flapping},
      {"slow-disks", incident, 16, draw_slow_disks},
      {"bad-disk", incident, 0, draw_bad_disk, 3},
      // Networks
      {"mass-loss", incident, 8, draw_mass_loss, 5},
      {"brief-cuts", incident, 16, draw_brief_cuts, 2},
      {"one-way-links", incident, 10, draw_one_way_links, 2},
      {"firewall", incident, 12, draw_firewall, 2},
      {"deaf-peer", incident, 8, draw_deaf_peer, 2},
      {"restart-during-cut", incident, 8, draw_restart_during_cut, 2},
      {"reboot-beside-stall", incident, 8, draw_reboot_beside_stall, 2},
      {"switch-outage", incident, 8, draw_switch_outage, 2},
      {"mtu-black-hole", incident, 10, draw_mtu_black_hole},
      {two_networks_draw, incident, 10, draw_network_failures, 2, family::networks},
      {"renumbering", incident, 20, draw_renumbering, 2, family::networks},
      // Aimed during the run
      aimed("aimed-faults", 6, aim_at_operations),
      aimed("failing-calls", 2, fail_calls),
      aimed("failing-restarts", 3, fail_restarts),
      aimed("slow-devices", 0, fence_slowly),
      aimed("leader-changes", 16, aim_at_leaders, 3),
      aimed("leader-links", 16, aim_at_leader_links, 3),
      aimed(addresses_draw, 2, aim_at_addresses),
      aimed(by_position_draw, 8, aim_at_database),
      aimed("crashing-start", 12, crash_at_start),
      aimed("stalled-node", 0, aim_stall),
      aimed("late-confirmation", 0, confirm_late, 3),
      aimed("primary-loss", 0, aim_at_primary),
      aimed("late-node", 0, aim_power_cut),
      aimed("promises", 0, aim_at_promises),
      aimed("site-promises", 0, aim_at_promises, 5),
      aimed("renames", 10, rename_volumes),
      aimed("removals", 12, remove_stacks),
      aimed("adoption", 0, adopt_services),
      aimed("new-node", 12, add_node_with_service, 3),
      aimed("typing-mistakes", 2, make_typing_mistakes, 1),
      aimed("parallel-changes", 4, change_in_parallel),
      aimed("moved-by-hand", 0, move_by_hand, 3),
      aimed("claims", 0, overlap_claims),
      aimed("group-requests", 8, request_for_group),
      aimed("slow-dependent", 0, extend_clone),
      aimed("interrupted-fencing", 0, interrupt_fencing, 3),
      aimed("shutdowns-in-turn", 0, shut_down_in_turn, 3),
      aimed(unfit_survivor_draw, 0, cut_link_of_unfit_node),
      aimed("tested-plugs", 0, test_plugs, 3),
      aimed("failed-fence-test", 0, fail_fence_test),
      aimed("drained-fence-test", 0, run_fence_test),
      aimed("last-resort", 0, reach_last_resort),
      aimed("watchdog-close", 0, kill_guarding_daemon),
      aimed("watchdog-no-magic-close", 0, kill_guarding_daemon),
      aimed("watchdog-nowayout", 0, move_guarded),
      aimed("watchdog-shutdown", 0, shut_down_in_maintenance),
      aimed("watchdog-stop", 0, move_guarded_from_dead_node),
      aimed("watchdog-migration", 0, isolate_migration_target),
      aimed("watchdog-survivor", 0, isolate_guarded),
      aimed("operations", 0, request_operations),
      aimed("operations-in-faults", 5, request_operations_in_faults),
      aimed("rolling-updates", 8, request_rolling_updates),
      aimed("debug-starts", 12, request_debug_starts),
      // This one needs the complete plan.
      {"unattended", feature, 1, add_unattended_phase},
      // Restored snapshots and recovery
      {"restored-snapshot", script, 0, plan_restored_snapshot, 2},
      {"forked-snapshot", script, 0, plan_forked_snapshot, 2},
      {kept_fork_draw, script, 0, plan_kept_fork, 2},
      {early_snapshot_draw, script, 0, plan_early_snapshot, 2},
      {second_founding_draw, script, 0, plan_second_founding, 2},
      {"recover", script, 0, plan_recovery, 2},
      {removed_seed_draw, script, 0, plan_removed_seed, 3},
      // SBD
      {"sbd-missing", script, 0, draw_sbd_missing},
      // Fencing
      {"swapped-plugs", script, 0, plan_no_faults, 3},
      // Addresses
      {only_addresses_draw, script, 0, plan_no_faults, 2, family::none, aim_at_addresses},
      {plain_pair_draw, script, 0, plan_no_faults, 2, family::none, aim_at_pair},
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

std::string in_opening(std::string_view name) {
  return "first:" + std::string(name);
}

bool needs_opening(const row& d) {
  return d.aim != nullptr && d.odds == 0;
}

bool has_opening(const draws& drawn) {
  return std::ranges::any_of(rows(), [&](const row& d) { return drawn.has(in_opening(d.name)); });
}

// These change what the cluster can do from its first second.
bool spoils_opening(const row& d) {
  return d.of == family::fencing || d.of == family::nodes || d.name == "raise-level";
}

// A scenario file without an unattended phase has exactly the faults that it lists.
bool is_written_by_hand(const scenario& s, const draws& drawn) {
  return drawn.has("unattended") && s.unattended_for == duration{};
}

std::set<std::string> names_on(const seed_card& card) {
  std::set<std::string> names(card.others.begin(), card.others.end());
  for (auto name : card.opening) names.insert({std::string(name), in_opening(name)});
  return names;
}

// Postpones the plan, except for the mistakes in the installation.
void prepend_opening(scenario& s, std::uint64_t seed, const draws& drawn) {
  for (auto& f : s.plan)
    if (f.at != duration{}) f.at += opening_time;
  const auto rest = std::exchange(s.faults_for, opening_time);
  for (const auto& d : rows()) {
    auto random = stream_of(seed, d.name);
    if (d.change_plan != nullptr && drawn.has(in_opening(d.name))) d.change_plan(s, random);
  }
  s.faults_for += rest;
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
  return card_of_seed(seed).machines;
}

draws draws_of_seed(std::uint64_t seed, std::size_t machines, const draws& requested, bool with_incidents) {
  using namespace draw_table;
  if (has_script(requested)) return requested.of(seed);
  auto names = requested.also();
  if (names.empty() && with_incidents) names = names_on(card_of_seed(seed, machines));
  if (has_script(draws(names))) return draws(std::move(names));
  for (const auto& d : rows())
    if (with_incidents && needs_opening(d) && requested.has(d.name)) names.insert(in_opening(d.name));
  const bool opens = has_opening(draws(names));
  auto random = stream_of(seed, "opening");
  const bool mixes = !opens || (requested.also().empty() && one_in(random, 6)); // combinations that the deck lacks
  for (const auto& d : rows()) {
    if (!selects(seed, machines, d) || (!mixes && spoils_opening(d))) continue;
    if (!with_incidents && (d.change_plan != nullptr || d.aim != nullptr)) continue;
    auto excludes = [&](const row& other) { return other.of == d.of && names.contains(std::string(other.name)); };
    if (d.of == family::none || std::ranges::none_of(rows(), excludes)) names.emplace(d.name);
  }
  if (names.contains("import")) names.insert("raise-level"); // its cluster begins at an older level too
  if (names.contains("raise-level")) names.erase(std::string(addresses_draw)); // they need the newest level
  if (names.contains("raise-level")) names.erase(std::string(by_position_draw));
  if (names.contains("promises")) names.erase("keys"); // many keys rule out any promise
  auto all = draws(names).of(seed).also();
  if ((opens || names.contains("bad-disk")) && !names.contains("witness")) all.erase("witness");
  return draws(std::move(all));
}

void weigh_faults(scenario& s, std::uint64_t seed) {
  auto random = draw_table::stream_of(seed, "weights");
  static constexpr std::array<std::uint64_t, 8> of_seed{0, 0, 1, 1, 4, 16, 16, 16}; // sixteenths
  const auto level = pick(random, of_seed);
  if (level == 16) return;
  // The plan has only the default kinds so far. The size is fixed, so that a new kind changes no seed.
  std::array<std::uint64_t, 43> weights{};
  for (auto& weight : weights) weight = level * random.below(4);
  std::erase_if(s.plan,
                [&](const fault& f) { return f.at < s.faults_for && random.below(16) >= weights.at(f.what.index()); });
}

void add_optional_draws(scenario& s, std::uint64_t seed, const draws& drawn) {
  using namespace draw_table;
  if (!drawn.has("weights") && has_form(drawn, form::incident)) s.plan = {s.plan.back()};
  for (const auto& d : rows()) {
    if (d.change_plan == nullptr || !drawn.has(d.name) || drawn.has(in_opening(d.name))) continue;
    TROUPE_ASSERT(!s.plan.empty() && std::holds_alternative<faults::heal>(s.plan.back().what), "a plan ends with heal");
    s.plan.pop_back();
    if (d.change_plan == add_unattended_phase && has_opening(drawn)) prepend_opening(s, seed, drawn);
    auto random = stream_of(seed, d.name);
    d.change_plan(s, random);
    std::erase_if(s.plan, [&](const fault& f) { return f.at >= s.faults_for; });
    std::ranges::stable_sort(s.plan, {}, &fault::at);
    s.plan.push_back({s.faults_for, {}, faults::heal{}});
  }
}

duration opening_of(const scenario& s, const draws& drawn) {
  using namespace draw_table;
  if (is_written_by_hand(s, drawn)) return {};
  const bool needed = std::ranges::any_of(rows(), [&](const row& d) { return needs_opening(d) && drawn.has(d.name); });
  return needed || has_opening(drawn) ? std::min(opening_time, s.faults_for - s.unattended_for) : duration{};
}

std::vector<aimed_draw> aimed_draws_of(const scenario& s, const draws& drawn) {
  using namespace draw_table;
  std::vector<aimed_draw> found;
  const auto opening = opening_of(s, drawn);
  for (const auto& d : rows()) {
    if (d.aim == nullptr || !drawn.has(d.name) || s.machines.size() < d.least_machines || is_written_by_hand(s, drawn))
      continue;
    if (needs_opening(d) || drawn.has(in_opening(d.name)))
      found.push_back({d.name, d.aim, forming_time, opening});
    else
      found.push_back({d.name, d.aim, opening + forming_time, s.faults_for - s.unattended_for});
  }
  return found;
}

} // namespace troupe::sim
