// What Troupe knows about particular replicated services: the manual steps that their agents need and do not name.
// This only produces findings and warnings. No decision of the cluster depends on it.
#pragma once

#include "messages/config/config.hpp"
#include "messages/findings/finding.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace troupe::agents::services {

using attribute_map = std::map<std::string, std::string>;

// One node's part in a cloned resource.
struct replica {
  node_name node;
  bool online = false;
  bool fenced = false;
  bool standby = false;
  bool may_be_active = false;
  std::optional<config::role> healthy_role{}; // set if it runs, is healthy and has no action in progress
  std::optional<score> promotion_score{};
  std::optional<std::string> failure{}; // the agent's message
  attribute_map attributes{};           // those that are named after the resource
};

struct replica_set {
  const config::resource& resource;
  std::vector<replica> replicas{};
  attribute_map cluster_attributes{};
};

// Agents name their attributes after the resource: "galera-last-committed", "lsn_location-db".
bool is_named_after(std::string_view attribute, const resource_name& resource);

// For a resource without a primary. Shows each node's attributes, and how to choose. The operator compares them.
console::finding how_to_choose_primary(const replica_set& set);

// For a resource whose first start takes long. Empty if no node is missing.
std::optional<console::finding> awaited_peers(const replica_set& set);

// What an operator should know before a planned demotion of the primary. Empty if it continues as a replica.
std::string demotion_warning(const config::resource& resource);

// Problems that the agent reports as healthy, or with misleading advice.
bool has_replication_checks(const config::resource& resource);
std::vector<console::finding> check_replication(const replica_set& set);

} // namespace troupe::agents::services
