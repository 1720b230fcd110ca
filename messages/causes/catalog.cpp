#include "messages/causes/catalog.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe {

namespace cause_catalog {

struct row {
  cause_kind kind;
  std::string_view word;      // never changes after a release
  std::string_view pattern{}; // empty: the operation's KIND_text.cpp or the refusing code has the text
};

constexpr row rows[] = {
    {cause_kind::unknown_node, "unknown-node", "there is no node '{node}'. Run `troupe status` to list the names"},
    {cause_kind::unknown_resource, "unknown-resource",
     "there is no resource or group '{resource}'. Run `troupe status` to list the names"},
    {cause_kind::unknown_operation, "unknown-operation",
     "there is no operation {operation}. Run `troupe operation list`"},
    {cause_kind::level_too_low, "level-too-low"},
    {cause_kind::too_many_operations, "too-many-operations",
     "too many operations are in progress. Run `troupe operation list`"},
    {cause_kind::reserved, "reserved",
     "{node}{resource} is reserved by operation {operation}. Run `troupe operation wait {operation}`"},
    {cause_kind::rejected, "rejected", "{detail}"},
    {cause_kind::cancelled, "cancelled", "requested by {user}"},
    {cause_kind::deadline, "deadline", "the time limit has passed"},
    {cause_kind::internal_error, "internal-error", "internal error: {detail}"},
    {cause_kind::only_voter, "only-voter", "{loss}. Run `troupe shutdown --all` to stop the whole cluster"},
    {cause_kind::voter_offline, "voter-offline",
     "{loss}. Bring the offline voters online first ({nodes}), or run `troupe shutdown --all` "
     "to stop the whole cluster"},
    {cause_kind::voter_being_fenced, "voter-being-fenced",
     "{nodes} {is} being fenced, and {loss}. Wait until the fenced node has rejoined"},
    {cause_kind::voter_reserved, "voter-reserved",
     "operation {operation} may take {nodes} offline, and {loss}. Run `troupe operation wait {operation}`"},
    {cause_kind::voter_leaving, "voter-leaving",
     "{nodes} began to leave first, and {loss}. Start trouped there again first"},
    {cause_kind::voter_stalled, "voter-stalled", "{nodes} {is} stalled, and {loss}. Fix {nodes} first"},
    {cause_kind::voter_silent, "voter-silent",
     "{nodes} {is} not responding, and {loss}. Check trouped there, and the network"},
    {cause_kind::voter_catching_up, "voter-catching-up",
     "{nodes} cannot vote yet, and {loss}. Try again in a few seconds"},
    {cause_kind::needed_as_relay, "needed-as-relay",
     "the link between {pair} is down: without {node} they lose contact, and one may fence the other. Fix the link "
     "first"},
    {cause_kind::cannot_move, "cannot-move",
     "{node} cannot be emptied: {resource} is in maintenance, unmanaged or blocked. Run `troupe why {resource}`"},
    {cause_kind::last_copy, "last-copy",
     "no other node can take over {resources} from {node}{blocked}. Run `troupe plan --standby "
     "{node}` for details, or stop {resources} first"},
    {cause_kind::last_primary, "last-primary",
     "no other node can take over {resources} from {node}{blocked}: no replica can be promoted. Wait until "
     "a replica has caught up, and check it with `troupe plan --standby {node}`"},
    {cause_kind::start_failed, "start-failed",
     "{resource} failed to start on {nodes}{error}. Fix the cause, then run `troupe cleanup {resource}`"},
    {cause_kind::promote_failed, "promote-failed",
     "{resource} could not be promoted on {nodes}{error}. Fix the cause, then run `troupe cleanup {resource}`"},
    {cause_kind::plan_incomplete, "plan-incomplete", "the plan is too long to be checked. Move some resources first"},
    {cause_kind::still_active, "still-active", "{resource} is still active on {node}"},
    {cause_kind::not_probed, "not-probed", "probes on {node} have not finished"},
    {cause_kind::not_ready, "not-ready", "{resource} is not ready yet"},
    {cause_kind::not_promoted, "not-promoted", "{resource} has no primary yet"},
    {cause_kind::late_fencing, "late-fencing",
     "{nodes} cannot take over {resources} while an earlier fence action may still take effect"},
    {cause_kind::cannot_run, "cannot-run",
     "{resource} cannot run on {nodes}{error}. Fix the cause, then run `troupe cleanup {resource}`"},
    {cause_kind::stabilizing, "stabilizing", "{resource} must stay up on {node} for {count} s and then pass a monitor"},
    {cause_kind::unstable, "unstable",
     "{resource} has failed on {node} soon after its start{error}. For the cause, run `troupe why {resource}`. "
     "To run it elsewhere meanwhile, run `troupe ban {resource} {node}`"},
    {cause_kind::would_stop, "would-stop",
     "{resources} will be unavailable{blocked}. For the cause, run `troupe why {resource}`"},
    {cause_kind::would_demote, "would-demote",
     "{resources} will have no primary{blocked}. For the cause, run `troupe why {resource}`"},
    {cause_kind::start_unconfirmed, "start-unconfirmed",
     "{resources} will have no other node if the start or promotion in progress fails"},
    {cause_kind::would_lose_data, "would-lose-data",
     "{resource} will be promoted on {node}, which lags{error}. Data may be lost"},
    {cause_kind::would_fence, "would-fence", "{nodes} will be fenced"},
    {cause_kind::gives_up_vote, "gives-up-vote",
     "{loss}. So the cluster first reduces its voters, and tolerates no further failure until {node} has rejoined"},
    {cause_kind::peer_misses_change, "peer-misses-change",
     "{node} is offline or cut off, so it misses this change and may still serve {resources}. If it runs, or boots "
     "alone, run `troupe address stand-in {resource} off` there"},
    {cause_kind::deferred, "deferred",
     "this does not start, stop or move {resources} now. It takes effect when the maintenance ends, or when the "
     "resource is managed again"},
    {cause_kind::request_blocked, "request-blocked"},
    {cause_kind::replaces_request, "replaces-request"},
    {cause_kind::node_offline, "node-offline", "{node} is offline"},
    {cause_kind::node_lost, "node-lost", "{node} has failed or restarted"},
    {cause_kind::no_quorum, "no-quorum", "no quorum. Run `troupe status` for the next step"},
    {cause_kind::no_answer, "no-answer", "{detail}"},
    {cause_kind::still_running, "still-running",
     "timed out, but operation {operation} continues{error}. Run `troupe operation wait "
     "{operation}` or `troupe operation cancel {operation}`"},
    {cause_kind::already_ended, "already-ended",
     "the operation has already ended. Run `troupe operation list` to see its result"},
    {cause_kind::too_late, "too-late",
     "operation {operation} was past the point at which it can be undone, and has succeeded"},
    {cause_kind::not_confirmed, "not-confirmed", "not confirmed; nothing was done"},
    {cause_kind::daemon_restarted, "daemon-restarted"},
    {cause_kind::stops_with_node, "stops-with-node"},
    {cause_kind::dependent_stops, "dependent-stops"},
    {cause_kind::only_node, "only-node"},
    {cause_kind::own_node, "own-node"},
    {cause_kind::node_unclean, "node-unclean"},
    {cause_kind::invalid_configuration, "invalid-configuration"},
    {cause_kind::still_votes, "still-votes"},
    {cause_kind::not_running, "not-running"},
    {cause_kind::restart_in_progress, "restart-in-progress"},
    {cause_kind::unmanaged, "unmanaged"},
    {cause_kind::too_many_instances, "too-many-instances"},
    {cause_kind::instance_failing, "instance-failing"},
    {cause_kind::would_not_start, "would-not-start"},
    {cause_kind::no_promotable_replica, "no-promotable-replica"},
    {cause_kind::resource_failed, "resource-failed"},
    {cause_kind::unknown_ticket, "unknown-ticket"},
    {cause_kind::holder_not_fenced, "holder-not-fenced"},
    {cause_kind::holder_fencing_ended, "holder-fencing-cancelled"},
    {cause_kind::holder_being_fenced, "holder-being-fenced"},
    {cause_kind::holder_not_confirmed, "holder-not-confirmed"},
    {cause_kind::holder_unfenceable, "holder-unfenceable"},
    {cause_kind::update_unfinished, "update-unfinished"},
    {cause_kind::nothing_to_resume, "nothing-to-resume"},
    {cause_kind::no_node_left, "no-node-left"},
    {cause_kind::not_begun, "not-begun"},
    {cause_kind::taken_over, "taken-over"},
    {cause_kind::outage, "outage"},
    {cause_kind::client, "client"},
    {cause_kind::client_gone, "client-gone"},
    {cause_kind::login_failed, "login-failed"},
    {cause_kind::command_running, "command-running"},
    {cause_kind::command_failed, "command-failed"},
    {cause_kind::node_fenced, "node-fenced"},
    {cause_kind::unclean_reboot, "unclean-reboot"},
    {cause_kind::not_rebooted, "not-rebooted"},
    {cause_kind::pausing, "pausing"},
    {cause_kind::shutdown_check, "shutdown-check"},
    {cause_kind::result_unknown, "result-unknown"},
    {cause_kind::failed_after_command, "failed-after-command"},
    {cause_kind::reserved_for_command, "reserved-for-command"},
    {cause_kind::reserved_for_check, "reserved-for-shutdown-check"},
    {cause_kind::not_on_source, "not-on-source"},
    {cause_kind::source_ambiguous, "source-ambiguous"},
    {cause_kind::already_on_target, "already-on-target"},
    {cause_kind::not_managed, "not-managed"},
    {cause_kind::action_pending, "action-pending"},
    {cause_kind::no_target, "no-target"},
    {cause_kind::node_unusable, "node-unusable"},
    {cause_kind::node_unresponsive, "node-unresponsive"},
    {cause_kind::not_allowed, "not-allowed"},
    {cause_kind::would_move_back, "would-move-back"},
    {cause_kind::pinned, "pinned"},
    {cause_kind::no_replica, "no-replica"},
    {cause_kind::no_score, "no-score"},
    {cause_kind::replica_behind, "replica-behind",
     "the replica of {resource} on {node} is behind{error}. Wait until it has caught up"},
    {cause_kind::checks_running, "checks-running"},
    {cause_kind::check_failed, "check-failed"},
    {cause_kind::check_incomplete, "check-incomplete"},
    {cause_kind::check_inconclusive, "check-inconclusive"},
    {cause_kind::instance_failed, "instance-failed"},
    {cause_kind::source_not_stopped, "source-not-stopped"},
    {cause_kind::source_needs_repair, "source-needs-repair"},
    {cause_kind::moves_back, "moves-back"},
    {cause_kind::failed, "failed"},
    {cause_kind::usage, "usage"},
    {cause_kind::unreachable, "unreachable"},
    {cause_kind::version_mismatch, "version-mismatch"},
    {cause_kind::permission_denied, "permission-denied"},
    {cause_kind::no_cluster, "no-cluster"},
    {cause_kind::expired, "expired"},
    {cause_kind::unknown_device, "unknown-device"},
    {cause_kind::unknown_name, "unknown-name"},
    {cause_kind::unknown_agent, "unknown-agent"},
    {cause_kind::unknown_version, "unknown-version"},
    {cause_kind::unknown_token, "unknown-token"},
    {cause_kind::already_exists, "already-exists"},
    {cause_kind::invalid_argument, "invalid-argument"},
    {cause_kind::invalid_backup, "invalid-backup"},
    {cause_kind::conflict, "conflict"},
    {cause_kind::in_use, "in-use"},
    {cause_kind::node_online, "node-online"},
    {cause_kind::cannot_fence, "cannot-fence"},
    {cause_kind::cannot_start, "cannot-start"},
    {cause_kind::join_refused, "join-refused"},
    {cause_kind::not_settled, "not-settled"},
    {cause_kind::nothing_changes, "nothing-changes"},
    {cause_kind::no_directive, "no-directive"},
    {cause_kind::not_promotable, "not-promotable"},
    {cause_kind::node_rebooted, "node-rebooted"},
    {cause_kind::in_progress, "in-progress"},
    {cause_kind::wrong_state, "wrong-state"},
    {cause_kind::quorum_at_risk, "quorum-at-risk"},
    {cause_kind::too_large, "too-large"},
    {cause_kind::invalid_token, "invalid-token"},
};

constexpr bool has_row_for_each_kind() {
  for (std::size_t i = 0; i < std::size(rows); ++i)
    if (rows[i].kind != static_cast<cause_kind>(i)) return false;
  return std::size(rows) == static_cast<std::size_t>(cause_kind::end_of_list);
}
static_assert(has_row_for_each_kind(), "each cause needs one row, in the order of kinds.hpp");

std::string_view word_of(cause_kind kind) {
  TROUPE_ASSERT(kind < cause_kind::end_of_list, "not a kind of cause");
  return rows[static_cast<std::size_t>(kind)].word;
}

} // namespace cause_catalog

std::string name_of(cause_kind kind) {
  return std::string(cause_catalog::word_of(kind));
}

bool operator==(std::string_view word, cause_kind kind) {
  return word == cause_catalog::word_of(kind);
}

std::string_view cause_pattern(std::string_view word) {
  using cause_catalog::rows;
  const auto* found = std::ranges::find(rows, word, &cause_catalog::row::word);
  return found != std::end(rows) ? found->pattern : std::string_view{};
}

} // namespace troupe
