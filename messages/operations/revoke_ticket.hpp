// `troupe ticket revoke`: revokes a ticket and applies its loss policies.
#pragma once

#include "messages/operations/common.hpp"

namespace troupe::operations {

struct revocation_progress {
  std::vector<node_name> fenced{};
  std::vector<std::string> frozen{};
  bool operator==(const revocation_progress&) const = default;
};

struct revoke_ticket {
  using progress = revocation_progress;
  static constexpr std::string_view kind = "revoke-ticket";
  static constexpr std::optional<config::right> needed_right{};
  static constexpr bool has_findings = true;

  std::string ticket{};
  std::vector<node_name> may_fence{};
  bool operator==(const revoke_ticket&) const = default;
};

description describe(const revoke_ticket& what, const revocation_progress& p);
std::string explain(const revoke_ticket& what, const cause& c);

} // namespace troupe::operations
