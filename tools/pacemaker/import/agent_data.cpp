#include "tools/pacemaker/import/agent_data.hpp"

#include <algorithm>
#include <string>

namespace troupe::pacemaker::import_cib {

bool is_cluster_option(std::string_view name) {
  constexpr std::string_view families[] = {"stonith-", "fencing-", "node-health-", "crmd-", "default-resource-"};
  constexpr std::string_view options =
      " batch-limit cluster-delay cluster-infrastructure cluster-ipc-limit cluster-name cluster-recheck-interval"
      " concurrent-fencing dc-deadtime dc-version default-action-timeout election-timeout enable-acl"
      " enable-startup-probes expected-quorum-votes fence-reaction fence-remote-without-quorum have-watchdog"
      " is-managed-default join-finalization-timeout join-integration-timeout last-lrm-refresh load-threshold"
      " maintenance-mode migration-limit no-quorum-policy node-action-limit node-pending-timeout notification-agent"
      " notification-recipient pe-error-series-max pe-input-series-max pe-warn-series-max placement-strategy"
      " priority-fencing-delay remove-after-stop short-resource-names shutdown-escalation shutdown-lock"
      " shutdown-lock-limit start-failure-is-fatal startup-fencing stop-all-resources stop-orphan-actions"
      " stop-orphan-resources stop-removed-actions stop-removed-resources symmetric-cluster transition-delay"
      " transition-idle-timeout ";
  std::string dashed(name);
  std::ranges::replace(dashed, '_', '-'); // Pacemaker 1.0 accepted both
  return options.find(" " + dashed + " ") != std::string_view::npos ||
         std::ranges::any_of(families, [&](auto prefix) { return dashed.starts_with(prefix); });
}

bool is_internal_attribute(std::string_view name) {
  if (name.starts_with('#')) return !name.starts_with("#health");
  return name == "standby" || name == "maintenance" || name == "shutdown" || name == "terminate" ||
         name == "probe_complete" || name.starts_with("fail-count-") || name.starts_with("last-failure-");
}

} // namespace troupe::pacemaker::import_cib
