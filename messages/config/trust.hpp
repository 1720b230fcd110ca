// What the configuration entrusts to each node (docs/guide/security.md). Nothing here depends on run-time state, so a
// restricted node cannot change an answer by its attributes or reports.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::config {

bool is_restricted(const cluster& c, const node_name& name);
// Whether the node may call fence devices against other nodes.
bool may_fence(const cluster& c, const node_name& name);
// Whether the node calls this device: to fence other nodes, to get storage access, or to check its own SBD daemon.
bool uses_device(const cluster& c, const node_name& name, const fence_device& d);

// The names of the secrets that the parameters refer to.
std::set<std::string> secrets_in(const parameters& params);
std::set<std::string> secrets_in(const alert& a); // also those of its URL and its proxy

// The resources that cannot run on a restricted node, because it does not get their secrets. Empty for other nodes.
std::set<resource_name> withheld_from(const cluster& c, const node& n);

// The secrets that a node may read.
class entitlement {
public:
  entitlement(const cluster& c, const node& n);
  [[nodiscard]] bool includes(const std::string& secret) const { return all_ || names_.contains(secret); }

private:
  bool all_;
  std::set<std::string> names_;
};

} // namespace troupe::config
