// Optional draws that each play one schedule against the watchdog proof. These schedules need exact timing, which a
// random plan almost never has. Each replaces the plan and the cluster: one resource, db, accepts the proof and
// prefers n1.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

void draw_watchdog_close(scenario& s, random_source& random);     // the daemon dies just before the reset
void draw_watchdog_nowayout(scenario& s, random_source& random);  // db moves away from a healthy node
void draw_watchdog_shutdown(scenario& s, random_source& random);  // shutdown in maintenance; n1 stays away
void draw_watchdog_stop(scenario& s, random_source& random);      // db is moved just after n1 has died
void draw_watchdog_migration(scenario& s, random_source& random); // the target is cut off before db lands
void draw_watchdog_survivor(scenario& s, random_source& random);  // n2 is cut off; fencing and stops are slow

enum class watchdog_request : std::uint8_t { move_db_to_n2, maintenance, shutdown };
struct timed_request {
  duration at{};
  watchdog_request what{};
};
struct watchdog_setup {
  config::cluster cluster; // without keys and addresses
  std::vector<timed_request> requests;
};
// Empty unless one of these draws is requested.
std::optional<watchdog_setup> watchdog_setup_of(const draws& drawn, const std::vector<node_name>& machines);

watchdog_driver watchdog_driver_of(const draws& drawn, machine_index machine);

} // namespace troupe::sim
