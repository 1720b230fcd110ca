// `troupe ticket revoke`: revokes a ticket and applies its loss policies, all in the entry of the request. The
// operation then lasts until the nodes are fenced or have stopped the resources.
#pragma once

#include "messages/operations/common.hpp"

namespace troupe::operations {

// The nodes are those that held a resource with `on-loss = "fence"` at the revocation.
struct revocation_progress {
  std::vector<node_name> fenced{}; // their fencing was requested
  std::vector<std::string> frozen{};
  std::vector<log_index> boots{};       // one for each of `fenced`
  std::vector<node_name> unconfirmed{}; // not in `may_fence`
  std::vector<node_name> unfenceable{};
  std::vector<node_name> stopped{}; // of `fenced`: the request has ended, because the resources stopped first
  bool operator==(const revocation_progress&) const = default;
};

struct revoke_ticket {
  using progress = revocation_progress;
  static constexpr std::string_view kind = "revoke-ticket";
  static constexpr std::optional<config::right> needed_right{};
  static constexpr bool has_findings = true;

  std::string ticket{};
  std::vector<node_name> may_fence{}; // what the operator has confirmed
  bool may_fence_any = false;         // nobody was asked, as in a script
  bool operator==(const revoke_ticket&) const = default;
};

// Why the policy `fence` was not applied to all nodes.
std::optional<cause> unfenced_holders(const revocation_progress& p);

description describe(const revoke_ticket& what, const revocation_progress& p);
std::string explain(const revoke_ticket& what, const cause& c);

} // namespace troupe::operations
