#include "messages/console/refusal_cause.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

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
  case refusal::node_barred:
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
  return {name_of(kind), std::move(subjects)};
}

} // namespace troupe::console
