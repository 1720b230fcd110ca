#include "messages/events/text.hpp"
#include "messages/public_limits.hpp"

namespace troupe {

std::string_view plain_text(refusal r) {
  switch (r) {
  case refusal::none: return "applied";
  case refusal::unknown_node: return "unknown node";
  case refusal::unknown_resource: return "unknown resource";
  case refusal::stale_if: return "the cluster state changed in the meantime";
  case refusal::stale_session: return "the node has rejoined in the meantime";
  case refusal::not_joined: return "the node is not online";
  case refusal::gated: return "fencing of the node is in progress or has just ended";
  case refusal::not_inventoried: return "the resource has not been probed on the node yet";
  case refusal::act_open: return "another action on the resource is in progress";
  case refusal::would_run_twice: return "too many instances would run";
  case refusal::would_promote_twice: return "too many instances would be promoted";
  case refusal::not_held: return "the resource is not active on the node";
  case refusal::wrong_phase: return "not possible in the current state";
  case refusal::act_closed: return "the action is no longer in progress";
  case refusal::stale_join: return "the node has a newer session";
  case refusal::other_machine: return "another machine uses the same key";
  case refusal::boot_is_dead: return "the node was fenced and has not rebooted since";
  case refusal::out_of_order: return "earlier reports are missing";
  case refusal::not_its_own: return "only the node itself can report this";
  case refusal::still_holds:
    return "the node may still run resources. Run `troupe leave` there, or fence it with `troupe fence`";
  case refusal::attempt_open: return "fencing of the node is already in progress";
  case refusal::attempt_closed: return "the fencing attempt has already ended";
  case refusal::boot_gone: return "the node has rebooted in the meantime";
  case refusal::no_need: return "the node does not need to be fenced";
  case refusal::proof_not_accepted: return "this fencing method is not accepted here";
  case refusal::stale_config: return "the configuration changed in the meantime";
  case refusal::bad_config: return "the configuration refers to an undefined name";
  case refusal::bad_level: return "not all nodes support this cluster level";
  case refusal::too_old: return "a later request from this client was already answered";
  case refusal::no_directive: return "there is no such request to cancel";
  case refusal::too_large: return "a size limit is exceeded";
  case refusal::round_open: return "notifications for the resource are in progress";
  case refusal::round_closed: return "this notification step has already ended";
  case refusal::node_barred: return "a standby, a ban or a location forbids it on the node";
  case refusal::not_promotable: return "the resource is not promotable";
  case refusal::nothing_changes: return "this configuration is already active";
  case refusal::key_in_use:
    return "changing the key of an online node would disconnect it. Run `troupe leave` there first";
  case refusal::is_voter: return "a voter cannot be removed at this cluster level. Run `troupe raise-level` first";
  case refusal::few_voters:
    return "the remaining voters would not have quorum. Start the offline voters first, or change fewer nodes at once";
  case refusal::broken: return "internal error in Troupe. See the log of trouped on any node";
  case refusal::not_allowed: return "permission denied. See [access] in cluster.toml";
  case refusal::state_full:
    static_assert(public_limits::state_bytes == 128 * public_limits::mib);
    return "the cluster state would exceed 128 MiB. Remove unused resources, nodes, secrets or attributes";
  case refusal::attributes_full:
    static_assert(public_limits::attribute_bytes == 32 * public_limits::mib);
    return "attributes and secrets would exceed 32 MiB, counting each node's copy. Remove unused ones";
  case refusal::lapsed: return "the request expired before the cluster could commit it";
  }
  return "unknown";
}

std::string_view plain_text(reason r) {
  switch (r) {
  case reason::none: return "-";
  case reason::operator_request: return "operator request";
  case reason::configuration_changed: return "configuration changed";
  case reason::node_joined: return "node joined";
  case reason::node_silent: return "node not responding";
  case reason::daemon_away: return "daemon not running";
  case reason::mass_loss: return "many nodes lost";
  case reason::placement: return "placement";
  case reason::recovery: return "recovery";
  case reason::withdrawn: return "plan changed";
  case reason::predecessor: return "dependency";
  case reason::fence_unclean: return "node unclean";
  case reason::fence_failed_stop: return "stop failed";
  case reason::fencing_off: return "fencing disabled";
  case reason::deadline_due: return "timeout";
  case reason::drain: return "node shutdown";
  case reason::result: return "result";
  case reason::formation: return "cluster created";
  }
  return "unknown";
}

} // namespace troupe
