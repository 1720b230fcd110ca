// Where resources run, as a cluster manager or a probe sees it. Pure.
#pragma once

#include "tools/troupe/takeover/cib_state.hpp"

namespace troupe::cli::takeover {

struct instance_state {
  command::finding found = command::finding::not_held;
  std::int32_t exit_code = 7; // of an OCF probe
  std::string error{};        // of a probe that failed
  bool operator==(const instance_state&) const = default;
};
// By resource and node. An instance that is not listed is stopped.
using instance_map = std::map<std::pair<std::string, std::string>, instance_state>;

instance_state running_instance(bool promoted);

// From the XML of `crm_mon`, for each of its resources that `target` has, on each node.
instance_map pacemaker_instances(const std::string& status, const config::cluster& target);

// A blocker for each probe that contradicts Pacemaker. Such a resource would be started twice, or stopped.
std::vector<blocker> probe_blockers(const instance_map& under_pacemaker, const instance_map& probed);

// A stored CIB with a status in which all nodes are online, and nothing is probed yet.
std::string with_online_nodes(const std::string& cib);
// Replaces the results of the probes that crm_simulate has recorded. Only Pacemaker can compute the digests in these
// records, and without them it would plan to restart every resource.
std::string with_probe_results(const std::string& cib, const instance_map& instances);

} // namespace troupe::cli::takeover
