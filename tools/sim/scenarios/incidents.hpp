// Incidents: several faults with one cause. Each function adds to the plan.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

inline constexpr std::size_t mount_count = 6; // resources "mount1" and so on, which prefer n1

void draw_storage_outage(scenario& s, random_source& random); // the mounts hang, and something else fails meanwhile
void draw_check_failures(scenario& s, random_source& random); // around "database" and the "api" resources that need it
void draw_host_fault(scenario& s, random_source& random);     // a node cannot launch agents for some seconds
void draw_wrong_plug(scenario& s, random_source& random);
void draw_failing_on(scenario& s, random_source& random);
void draw_dead_devices(scenario& s, random_source& random);  // no fence device has ever worked
void draw_firewall(scenario& s, random_source& random);      // drops what comes in, and passes what goes out
void draw_ups_shutdown(scenario& s, random_source& random);  // all machines shut down together
void draw_reboot(scenario& s, random_source& random);        // of one machine, gracefully
void draw_enabled_units(scenario& s, random_source& random); // machines reboot, and start resources by themselves
// The last machine, which the draw `witness` makes one, is off. Meanwhile another one reboots or loses power.
void draw_witness_down(scenario& s, random_source& random);
// One reboot, after which the init system starts services later than the daemon. The judge needs the calm that follows.
void draw_late_units(scenario& s, random_source& random);
void draw_switch_outage(scenario& s, random_source& random);
void draw_power_cut(scenario& s, random_source& random);  // one machine boots much later than the others
void draw_isolation(scenario& s, random_source& random);  // of a node and its fence device, with slow stops
void draw_even_split(scenario& s, random_source& random); // with slow fence devices
void draw_brief_cuts(scenario& s, random_source& random); // a node returns soon after it was declared lost
void draw_mass_loss(scenario& s, random_source& random);  // all nodes but the first two are cut off for a moment
void draw_flapping(scenario& s, random_source& random);   // machines fall silent for about as long as is tolerated
void draw_daemon_crashes(scenario& s, random_source& random);
void draw_false_alarms(scenario& s, random_source& random); // monitors fail for services that run
void draw_slow_disks(scenario& s, random_source& random);   // of all machines
void draw_bad_disk(scenario& s, random_source& random);     // its syncs fail before power losses; then it is replaced

// The machines whose disks lose or corrupt data.
[[nodiscard]] std::set<node_name> forgetful_machines(const scenario& s);
[[nodiscard]] nodes all_except(const scenario& s, const node_name& node);

} // namespace troupe::sim
