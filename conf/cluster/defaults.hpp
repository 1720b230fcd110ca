// What a cluster.toml that does not say otherwise gets, where config.hpp has no default: for those who read it, and for
// who writes one and leaves out what goes without saying.
#pragma once

#include "messages/config/config.hpp"

#include <algorithm>
#include <array>

namespace troupe::conf {

// systemd gives a unit 90 s before it kills it, and a stop that we give up sooner would fence the node.
inline duration operation_timeout(const config::agent_ref& agent) {
  return agent.standard == "systemd" ? config::least_unit_timeout : std::chrono::seconds{60};
}
// 0: the limit of the unit applies (config::uses_unit_limit).
inline duration default_timeout(const config::agent_ref& agent, config::action a) {
  const bool has_own_limit = agent.standard == "systemd" && (a == config::action::start || a == config::action::stop);
  return has_own_limit ? duration{} : operation_timeout(agent);
}
inline constexpr duration migration_timeout = std::chrono::minutes{5}; // of each half
inline constexpr duration monitor_timeout = std::chrono::seconds{20};
inline constexpr duration address_monitor_interval = std::chrono::seconds{1};
inline constexpr duration default_monitor_interval = std::chrono::seconds{10};
// Of a section without `monitor`. No agent is asked for advice, so the timeout is generous.
inline std::vector<config::monitor> default_monitors(const config::resource& r) {
  constexpr duration timeout = std::chrono::seconds{60};
  if (!r.promotable) return {{default_monitor_interval, timeout, {}}};
  return {{default_monitor_interval, timeout, config::role::started},
          {default_monitor_interval, timeout, config::role::promoted}};
}
// Of one call of a fence agent, as Pacemaker has it: clouds and management servers need so long. A shorter budget is
// the end of it.
inline constexpr duration fence_budget = std::chrono::seconds{60};
inline constexpr duration fence_timeout(duration budget) {
  return std::min<duration>(std::chrono::seconds{60}, budget);
}

// Of Pacemaker, as are the events: attributes change often, and few want to be woken for it.
inline constexpr duration alert_timeout = std::chrono::seconds{30};
inline constexpr std::array usual_events{config::alert_event::node, config::alert_event::fencing,
                                         config::alert_event::resource};

// The proofs that a cluster of this policy can give.
inline std::set<config::proof_kind> accepted_proofs(config::fencing_policy p) {
  using enum config::proof_kind;
  if (p == config::fencing_policy::off) return {power, reboot, operator_word, assumed};
  return {power, reboot, operator_word};
}

} // namespace troupe::conf
