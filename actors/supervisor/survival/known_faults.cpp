#include "actors/supervisor/survival/known_faults.hpp"

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/consensus/configuration.hpp"
#include "actors/supervisor/survival/site_loss.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace fault_detail {

using console::failover_obstacle;
using console::obstacle_kind;

bool device_fails(const cluster::state& s, const known_faults& faults, const config::fence_device& d,
                  const node_name& executor, const node_name& target) {
  if (faults.lost_sites.contains(std::string(config::site_of(s.config().value, d, target)))) return true;
  if (!cluster::member_of(s, executor)->host.launch_error.empty()) return true;
  if (faults.untested_devices.contains(d.name)) return false;
  if (faults.failing_targets.contains({d.name, target})) return true;
  if (faults.failing_devices.contains(d.name) || cluster::cannot_fence(s, executor, d, target)) return true;
  if (config::shuts_out(d)) return cluster::access_of(s, executor).is == cluster::access::out;
  return sbd_ignores(s, d, executor, target);
}

std::optional<failover_obstacle> power_off_obstacle(const cluster::state& s, const known_faults& faults,
                                                    const node_name& executor, const node_name& target) {
  failover_obstacle found{obstacle_kind::no_fence_device, target};
  if (!config::can_be_proved_dead(s.config().value, target)) return found;
  for (const auto& d : s.config().value.devices) {
    if (!config::switches_power_of(d, target)) continue;
    auto failing = failing_device(s, faults, executor, target, d.level);
    if (!failing) return std::nullopt;
    found = device_obstacle(s.config().value, faults.lost_sites, *failing, target);
  }
  return found;
}

// One node of the remaining half must power off every other voter.
std::optional<failover_obstacle> even_split_obstacle(const cluster::state& s, const known_faults& faults,
                                                     const std::vector<voter>& half) {
  if (cluster::fencing_rests(s, s.now())) return failover_obstacle{obstacle_kind::maintenance};
  std::optional found = failover_obstacle{obstacle_kind::no_quorum};
  for (const auto& executor : half) {
    if (!cluster::can_execute_fencing(s, executor.node)) continue;
    found.reset();
    for (const auto& other : s.constitution().voters)
      if (!found && std::ranges::count(half, other) == 0)
        found = power_off_obstacle(s, faults, executor.node, other.node);
    if (!found) break;
  }
  return found;
}

// The voters that the best connected one reaches directly, including itself.
std::vector<voter> connected_voters(const known_faults& faults, const std::vector<voter>& voters) {
  std::vector<voter> best;
  for (const auto& leader : voters) {
    auto reached = voters;
    std::erase_if(reached, [&](const voter& v) {
      return faults.cut_links.contains({leader.node, v.node}) || faults.cut_links.contains({v.node, leader.node});
    });
    if (reached.size() > best.size()) best = std::move(reached);
  }
  return best;
}

bool cannot_vote(const known_faults& faults, const node_name& node) {
  return faults.stalled.contains(node) || faults.learners.contains(node) || faults.slow_disks.contains(node);
}

failover_obstacle missing_votes(const cluster::state& s, const known_faults& faults) {
  const auto& voters = s.constitution().voters;
  for (const auto& node : config::electors(s.config().value))
    if (!cluster::acting_session(s, node)) return {obstacle_kind::no_quorum, node};
  for (const auto& v : voters)
    if (cannot_vote(faults, v.node)) return {obstacle_kind::stalled_voter, v.node};
  if (voters.size() == 1) return {obstacle_kind::single_voter, voters.front().node};
  return {obstacle_kind::no_quorum};
}

} // namespace fault_detail

std::optional<device_name> failing_device(const cluster::state& s, const known_faults& faults,
                                          const node_name& executor, const node_name& target, std::uint32_t level) {
  for (const auto& d : s.config().value.devices)
    if (d.level == level && std::ranges::count(d.targets, target) > 0 &&
        fault_detail::device_fails(s, faults, d, executor, target))
      return d.name;
  return std::nullopt;
}

console::failover_obstacle device_obstacle(const config::cluster& c, const std::set<std::string>& lost_sites,
                                           const device_name& device, const node_name& target) {
  using enum console::obstacle_kind;
  auto d = std::ranges::find(c.devices, device, &config::fence_device::name);
  TROUPE_ASSERT(d != c.devices.end(), "only a configured device fails");
  bool lost = lost_sites.contains(std::string(config::site_of(c, *d, target)));
  return {lost ? fence_device_lost : fence_device_failing, target, device};
}

bool has_working_fence_level(const cluster::state& s, const known_faults& faults, const node_name& target) {
  const auto& c = s.config().value;
  for (const auto& d : c.devices) {
    if (std::ranges::count(d.targets, target) == 0) continue;
    for (const auto& n : c.nodes)
      if (n.name != target && cluster::can_execute_fencing(s, n.name) &&
          !failing_device(s, faults, n.name, target, d.level))
        return true;
  }
  return false;
}

bool fences_itself_without_quorum(const cluster::state& s, const node_name& node) {
  const auto& voters = s.constitution().voters;
  bool indispensable = voters.size() <= 2 && std::ranges::count(voters, node, &voter::node) > 0;
  return !indispensable && !cluster::leased_by(s, node).empty();
}

quorum_forecast quorum_without(const cluster::state& s, const known_faults& faults, const std::set<node_name>& lost) {
  using namespace fault_detail;
  const auto& voters = s.constitution().voters;
  auto remaining = voters;
  std::erase_if(remaining, [&](const voter& v) {
    return lost.contains(v.node) || cannot_vote(faults, v.node) || !cluster::acting_session(s, v.node);
  });
  auto connected = connected_voters(faults, remaining);
  consensus::voter_set votes;
  for (const auto& v : connected) votes.add(v.journal);
  if (consensus::is_quorum(consensus::make_configuration(voters), votes)) return {};
  for (const auto& v : remaining)
    if (std::ranges::count(connected, v) == 0) return {failover_obstacle{obstacle_kind::cut_link, v.node}};
  if (2 * remaining.size() != voters.size()) return {missing_votes(s, faults)};
  auto obstacle = even_split_obstacle(s, faults, remaining);
  return {obstacle, !obstacle};
}

} // namespace troupe::supervisor
