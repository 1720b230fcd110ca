// Cluster levels and their features.
//
// Replicas that run different versions must compute the same state, byte for byte. Any change to the effect or the
// encoding of a command is therefore a feature of a new level. A cluster starts at the level of its founder, and
// command::level_set raises it once every member supports the new level. A daemon runs two levels, and imports the data
// of older ones (tools/migrate). So only the features of the newest level have a name.
#pragma once

#include <cstdint>

namespace troupe {

inline constexpr std::uint32_t known_level = 13; // the highest level that this program supports
inline constexpr std::uint32_t oldest_level = 12; // that of the previous release; older data is imported

// The value of a feature is the level that introduced it, so features of the same level compare equal.
enum class feature : std::uint32_t {
  positions = 13, // resource key `promotable.by-position`, the synchronous set, and `troupe promote --lose-data`
  demotion_notices = 13, // a primary that ended without a demotion is announced as demoted
  fallen_scores = 13, // a replica whose promotion score has fallen is not promoted
  retired_settings = 13, // an agent keeps the settings of its start until its last stop
  extended_agents = 13, // an agent takes over the running instances of the agent that it extends
  outage_ranges = 13, // an unknown begin is a range, stops have a reason, and a failed track is downtime
  folded_findings = 13, // alerts omit the findings that only repeat the loss of a node
  start_probes = 13, // a resource is probed on all nodes before a start that is no failover
  double_run_records = 13, // the warning `ran-twice` lasts until a cleanup
  full_turns = 13, // an unmeasured turn of an even split lasts for the device's `timeout`
  single_fence_tests = 13, // an operator's fencing of an online node drains it, and ends after one round
  unit_timeouts = 13, // a unit without a `timeout` gets its own limit
  value_access = 13, // access key `values`
  alert_secrets = 13, // an alert can use secrets
  kept_guests = 13, // a guest keeps running after a failed live migration
  failed_instance_notices = 13, // an instance whose action has failed is notified before its own demotion or stop
  address_options = 13, // `failback-delay`, the parameter `label`, a track's `user` and a hook's `ignore-exit-code`
  missing_interfaces = 13, // an address does not start on a node that lacks its interface
  senior_holders = 13, // if both nodes of a pair serve an address, a holder keeps it against a newcomer
};

constexpr std::uint32_t level_for(feature f) {
  return static_cast<std::uint32_t>(f);
}

constexpr bool has(std::uint32_t level, feature f) {
  return level >= level_for(f);
}

} // namespace troupe
