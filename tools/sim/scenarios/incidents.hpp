// Incidents: several faults with one cause. Each function adds to the plan.
#pragma once

#include "messages/config/config.hpp"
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

// --- stall_draws.cpp ---
// One node's disk hangs or its TCP is blocked until the final heal. A resource on that node fails meanwhile.
void draw_long_stall(scenario& s, random_source& random);
// One disk freezes briefly. Later all disks hang for a long time, and recover one by one.
void draw_disk_freezes(scenario& s, random_source& random);
// Links fail in one direction, one link at a time.
void draw_one_way_links(scenario& s, random_source& random);

// These three affect only clusters of two machines.
// One node receives nothing. It may also be unable to reach the fence devices.
void draw_deaf_peer(scenario& s, random_source& random);
// One node's disk hangs, and then the other node reboots.
void draw_reboot_beside_stall(scenario& s, random_source& random);
// The link and the fence devices fail together, and daemons restart before the devices return.
void draw_restart_during_cut(scenario& s, random_source& random);

// --- network_draws.cpp ---
// With this draw each machine has an address on both networks.
inline constexpr std::string_view two_networks_draw = "two-networks";

// Large packets are dropped, and later a machine loses power.
void draw_mtu_black_hole(scenario& s, random_source& random);
// The two networks fail in turn, completely or only for TCP.
void draw_network_failures(scenario& s, random_source& random);
// All machines lose power and boot with new addresses, before their switch does.
void draw_renumbering(scenario& s, random_source& random);

// --- fencing_draws.cpp ---
void draw_failing_stops(scenario& s, random_source& random);
// A machine loses power. Its first level falls silent if it has a second, and only one node reaches its other devices.
void draw_silent_devices(scenario& s, random_source& random);
void draw_fence_outage(scenario& s, random_source& random);
void draw_power_only(scenario& s, random_source& random);
// A node is fenced, returns on one of its two power supplies, and has to be fenced again.
void draw_one_supply(scenario& s, random_source& random);

// Gives the cluster the devices and resources that these draws and `queued-off` need.
void adapt_to_fencing_draws(config::cluster& c, const draws& drawn);

// everyday.cpp
void add_everyday(scenario& s, std::uint64_t seed);

// lasting_faults.cpp
inline constexpr duration unattended_time = std::chrono::seconds{150};
void add_unattended_phase(scenario& s, random_source& random); // the plan must not have its final heal yet

} // namespace troupe::sim
