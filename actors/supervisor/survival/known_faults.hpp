// Faults that exist already, and their effect on quorum and fencing after a further loss. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/forecast.hpp"

#include <set>

namespace troupe::supervisor {

// What the answering node knows in addition to the state.
struct known_faults {
  std::set<node_name> stalled{};  // lost after stall-limit, so a forecast loses them too
  std::set<node_name> learners{}; // voters that cannot vote with their present journal
  std::set<std::pair<node_name, node_name>> cut_links{};
  std::set<device_name> failing_devices{};                       // assumed to fail from every node
  std::set<device_name> untested_devices{};                      // new or changed, and assumed to work
  std::set<std::string> lost_sites{};                            // their fence devices fail
  std::set<std::pair<device_name, node_name>> failing_targets{}; // like failing_devices, for one plug
  std::set<node_name> slow_disks{};                              // an election that needs their votes may not complete
  bool operator==(const known_faults&) const = default;
};

// The device that would make this attempt fail.
std::optional<device_name> failing_device(const cluster::state& s, const known_faults& faults,
                                          const node_name& executor, const node_name& target, std::uint32_t level);
// Why `device` fails for `target`: it is broken, or lost with its site.
console::failover_obstacle device_obstacle(const config::cluster& c, const std::set<std::string>& lost_sites,
                                           const device_name& device, const node_name& target);
// True if some online node can use some level of the target's devices.
bool has_working_fence_level(const cluster::state& s, const known_faults& faults, const node_name& target);

// Its watchdog is fed only with quorum, so it stops all resources or is reset, whatever no-quorum says.
bool fences_itself_without_quorum(const cluster::state& s, const node_name& node);

struct quorum_forecast {
  std::optional<console::failover_obstacle> obstacle{}; // unset: the remaining nodes have quorum
  bool by_fencing = false; // half of the voters remains, and fences the other half first (consensus/tie.hpp)
};
quorum_forecast quorum_without(const cluster::state& s, const known_faults& faults, const std::set<node_name>& lost);

} // namespace troupe::supervisor
