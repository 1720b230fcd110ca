#include "messages/console/refusal_cause.hpp"

#include "messages/console/console.hpp"

namespace troupe::console {

std::string_view name_of(refusal_kind kind) {
  switch (kind) {
  case refusal_kind::usage: return "usage";
  case refusal_kind::unreachable: return "unreachable";
  case refusal_kind::no_answer: return "no-answer";
  case refusal_kind::version_mismatch: return "version-mismatch";
  case refusal_kind::permission_denied: return "permission-denied";
  case refusal_kind::no_cluster: return "no-cluster";
  case refusal_kind::no_quorum: return "no-quorum";
  case refusal_kind::expired: return "expired";
  case refusal_kind::not_confirmed: return "not-confirmed";
  case refusal_kind::unknown_node: return "unknown-node";
  case refusal_kind::unknown_resource: return "unknown-resource";
  case refusal_kind::unknown_device: return "unknown-device";
  case refusal_kind::unknown_name: return "unknown-name";
  case refusal_kind::unknown_agent: return "unknown-agent";
  case refusal_kind::unknown_version: return "unknown-version";
  case refusal_kind::unknown_token: return "unknown-token";
  case refusal_kind::already_exists: return "already-exists";
  case refusal_kind::invalid_argument: return "invalid-argument";
  case refusal_kind::invalid_configuration: return "invalid-configuration";
  case refusal_kind::invalid_backup: return "invalid-backup";
  case refusal_kind::conflict: return "conflict";
  case refusal_kind::level_too_low: return "level-too-low";
  case refusal_kind::in_use: return "in-use";
  case refusal_kind::node_online: return "node-online";
  case refusal_kind::cannot_fence: return "cannot-fence";
  case refusal_kind::cannot_start: return "cannot-start";
  case refusal_kind::cannot_move: return "cannot-move";
  case refusal_kind::join_refused: return "join-refused";
  case refusal_kind::not_settled: return "not-settled";
  case refusal_kind::nothing_changes: return "nothing-changes";
  case refusal_kind::no_directive: return "no-directive";
  case refusal_kind::not_promotable: return "not-promotable";
  case refusal_kind::not_running: return "not-running";
  case refusal_kind::node_offline: return "node-offline";
  case refusal_kind::node_rebooted: return "node-rebooted";
  case refusal_kind::in_progress: return "in-progress";
  case refusal_kind::wrong_state: return "wrong-state";
  case refusal_kind::quorum_at_risk: return "quorum-at-risk";
  case refusal_kind::too_large: return "too-large";
  case refusal_kind::failed: break;
  }
  return "failed";
}

// The kernel's other refusals are not caused by an operator's request.
refusal_kind kind_of(refusal r) {
  switch (r) {
  case refusal::unknown_node: return refusal_kind::unknown_node;
  case refusal::unknown_resource: return refusal_kind::unknown_resource;
  case refusal::stale_if:
  case refusal::stale_session:
  case refusal::stale_config: return refusal_kind::conflict;
  case refusal::not_joined: return refusal_kind::node_offline;
  case refusal::gated:
  case refusal::not_inventoried:
  case refusal::act_open:
  case refusal::attempt_open: return refusal_kind::in_progress;
  case refusal::would_run_twice:
  case refusal::would_promote_twice: return refusal_kind::cannot_start;
  case refusal::not_held: return refusal_kind::not_running;
  case refusal::wrong_phase: return refusal_kind::wrong_state;
  case refusal::still_holds:
  case refusal::key_in_use: return refusal_kind::in_use;
  case refusal::boot_gone: return refusal_kind::node_rebooted;
  case refusal::no_need:
  case refusal::proof_not_accepted: return refusal_kind::cannot_fence;
  case refusal::bad_config: return refusal_kind::invalid_configuration;
  case refusal::bad_level:
  case refusal::is_voter: return refusal_kind::level_too_low;
  case refusal::no_directive: return refusal_kind::no_directive;
  case refusal::state_full:
  case refusal::attributes_full:
  case refusal::too_large: return refusal_kind::too_large;
  case refusal::not_promotable: return refusal_kind::not_promotable;
  case refusal::nothing_changes: return refusal_kind::nothing_changes;
  case refusal::few_voters: return refusal_kind::quorum_at_risk;
  case refusal::not_allowed: return refusal_kind::permission_denied;
  case refusal::lapsed: return refusal_kind::expired;
  default: return refusal_kind::failed;
  }
}

std::string conflict_text(const std::string& changed) {
  return "refused: changed in the meantime: " + changed + ". Review `troupe history`, then run the command again.";
}

refusal_cause because(refusal_kind kind, refusal_subjects subjects) {
  std::erase_if(subjects, [](const auto& each) { return each.second.empty(); });
  for (auto& [role, name] : subjects) name = cut(std::move(name), max_shown);
  return {std::string(name_of(kind)), std::move(subjects)};
}

} // namespace troupe::console
