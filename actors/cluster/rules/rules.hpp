// The kernel's rules, one pair a command: check() and effect(). Inside of actors/cluster; apply() is the way in.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

using command::provenance;

// rules_membership.cpp
refusal check(const state& s, const provenance& from, const command::node_joined& c);
refusal check(const state& s, const provenance& from, const command::node_left& c);
refusal check(const state& s, const provenance& from, const command::detach& c);
refusal check(const state& s, const provenance& from, const command::suspected& c);
refusal check(const state& s, const provenance& from, const command::node_lost& c);
void effect(transaction& t, const provenance& from, const command::node_joined& c);
void effect(transaction& t, const provenance& from, const command::node_left& c);
void effect(transaction& t, const provenance& from, const command::detach& c);
void effect(transaction& t, const provenance& from, const command::suspected& c);
void effect(transaction& t, const provenance& from, const command::node_lost& c);

// rules_config.cpp
refusal check(const state& s, const provenance& from, const command::config_set& c);
refusal check(const state& s, const provenance& from, const command::directive& c);
refusal check(const state& s, const provenance& from, const command::cleanup& c);
refusal check(const state& s, const provenance& from, const command::assigned& c);
refusal check(const state& s, const provenance& from, const command::level_set& c);
refusal check(const state& s, const provenance& from, const command::voters_elected& c);
refusal check(const state& s, const provenance& from, const command::tick& c);
void effect(transaction& t, const provenance& from, const command::config_set& c);
void effect(transaction& t, const provenance& from, const command::directive& c);
void effect(transaction& t, const provenance& from, const command::cleanup& c);
void effect(transaction& t, const provenance& from, const command::assigned& c);
void effect(transaction& t, const provenance& from, const command::level_set& c);
void effect(transaction& t, const provenance& from, const command::voters_elected& c);
void effect(transaction& t, const provenance& from, const command::tick& c);

// rules_orders.cpp: the directives `fence` and `shutdown`
refusal check_order(const state& s, const provenance& from, const command::directive& c);
void take_back_fencing(transaction& t, const node_name& node);
void shut_down(transaction& t, const command::directive& c);
// A standby request for a site applies to all its nodes at once, so that no resource moves within the site.
bool is_site_standby(const state& s, const command::directive& c);
void end_shutdown(transaction& t); // if all who were told to go have gone, or come back

// rules_operations.cpp
refusal check_operation(const state& s, const command::directive& c);
void apply_operation(transaction& t, const provenance& from, const command::directive& c);
void advance_operations(transaction& t); // after every command
void note_standby_during_update(transaction& t, const provenance& from, const command::directive& c);
void forget_bans(transaction& t, const node_name& node);

// operations/rules.cpp
refusal check(const state& s, const provenance& from, const command::operation_requested& c);
refusal check(const state& s, const provenance& from, const command::operation_cancelled& c);
refusal check(const state& s, const provenance& from, const command::operation_reported& c);
refusal check(const state& s, const provenance& from, const command::operation_advanced& c);
void effect(transaction& t, const provenance& from, const command::operation_requested& c);
void effect(transaction& t, const provenance& from, const command::operation_cancelled& c);
void effect(transaction& t, const provenance& from, const command::operation_reported& c);
void effect(transaction& t, const provenance& from, const command::operation_advanced& c);
void follow_operations(transaction& t, const command::command& c); // after every command

// rules_locks.cpp
void lock_by_standby(transaction& t, const provenance& from, const command::directive& standby);
std::vector<resource_name> end_locks(transaction& t, const node_name& node); // answers who had waited for it
void end_unconfigured_locks(transaction& t);

// rules_versions.cpp: before the new one is in force
void keep_version(transaction& t, const provenance& from, const command::config_set& c);

// rules_acts.cpp
refusal check(const state& s, const provenance& from, const command::act& c);
refusal check(const state& s, const provenance& from, const command::withdraw& c);
void effect(transaction& t, const provenance& from, const command::act& c);
void effect(transaction& t, const provenance& from, const command::withdraw& c);

// rules_reports.cpp
refusal check(const state& s, const provenance& from, const command::report& c);
void effect(transaction& t, const provenance& from, const command::report& c);

// rules_failures.cpp
config::consequence consequence_of(const state& s, const resource_name& resource, log_index defined_at,
                                   config::action failed);
void answer_failure(transaction& t, const holder_key& at, config::consequence then, std::int32_t exit_code);

void answer_twice(transaction& t, const resource_name& resource); // a look has just found it where it was not known

// rules_attributes.cpp
refusal check(const state& s, const provenance& from, const command::attributes& c);
void effect(transaction& t, const provenance& from, const command::attributes& c);
void forget_outdated_scores(transaction& t, const resource_name& resource); // of nodes on which it is not
void forget_transient(transaction& t, const node_name& node); // what was noted of it until it starts anew
void forget_attributes(transaction& t, const node_name& node); // all of it

// --- rules_findings.cpp ---
refusal check(const state& s, const provenance& from, const command::findings_changed& c);
refusal check(const state& s, const provenance& from, const command::attribute_delayed& c);
void effect(transaction& t, const provenance& from, const command::findings_changed& c);
void effect(transaction& t, const provenance& from, const command::attribute_delayed& c);
void forget_published(transaction& t, const node_name& node);

// rules_updates.cpp
refusal check(const state& s, const provenance& from, const command::ticket_set& c);
refusal check(const state& s, const provenance& from, const command::fork_report& c);
refusal check(const state& s, const provenance& from, const command::alert_progress& c);
void effect(transaction& t, const provenance& from, const command::ticket_set& c);
void effect(transaction& t, const provenance& from, const command::fork_report& c);
void effect(transaction& t, const provenance& from, const command::alert_progress& c);

// rules_enrollment.cpp
refusal check(const state& s, const provenance& from, const command::token_created& c);
refusal check(const state& s, const provenance& from, const command::token_revoked& c);
refusal check(const state& s, const provenance& from, const command::node_removal& c);
void effect(transaction& t, const provenance& from, const command::token_created& c);
void effect(transaction& t, const provenance& from, const command::token_revoked& c);
void effect(transaction& t, const provenance& from, const command::node_removal& c);
bool is_valid_token(const state& s, const command::token_id& id);

// rules_attributes.cpp: secrets
refusal check(const state& s, const provenance& from, const command::secret_copies& c);
void effect(transaction& t, const provenance& from, const command::secret_copies& c);
void forget_secrets(transaction& t, const node_name& node);

// rules_restore.cpp
refusal check_restored(const state& s, const provenance& from, const command::config_set& c);
void install_restored(transaction& t, const provenance& from, const command::restored_state& restored);

// rules_evacuation.cpp
refusal check(const state& s, const provenance& from, const command::evacuation& c);
void effect(transaction& t, const provenance& from, const command::evacuation& c);
void request_evacuation(transaction& t, const node_name& node, config::proof_kind method); // its present boot is fenced

// rules_storage.cpp
refusal check(const state& s, const provenance& from, const command::storage_report& c);
void effect(transaction& t, const provenance& from, const command::storage_report& c);

// rules_maintenance.cpp
bool in_watched_maintenance(const state& s, const resource_name& resource, const node_name& node);
void end_directive(transaction& t, const directive_key& key); // lifted, or expired

// rules_notices.cpp
refusal check(const state& s, const provenance& from, const command::notice_begun& c);
refusal check(const state& s, const provenance& from, const command::notice_turned& c);
void effect(transaction& t, const provenance& from, const command::notice_begun& c);
void effect(transaction& t, const provenance& from, const command::notice_turned& c);
bool notifies(const config::cluster& c, const resource_name& resource); // as configured, or its group
bool notifies(const state& s, const resource_name& resource);           // also if only an instance keeps `notify`
void ask_anew(transaction& t, const node_name& node); // its new session, what the last one was to tell
void note_untold(transaction& t, const resource_name& resource, const node_name& gone);

// replication/rules_loss.cpp
refusal check(const state& s, const provenance& from, const command::loss_accepted& c);
void effect(transaction& t, const provenance& from, const command::loss_accepted& c);

// rules_calendars.cpp
refusal check(const state& s, const provenance& from, const command::calendars& c);
void effect(transaction& t, const provenance& from, const command::calendars& c);

// outages/quorum_gap.cpp
refusal check(const state& s, const provenance& from, const command::quorum_regained& c);
void effect(transaction& t, const provenance& from, const command::quorum_regained& c);

// rules_denied.cpp
refusal check(const state& s, const provenance& from, const command::denied& c);
void effect(transaction& t, const provenance& from, const command::denied& c);

// rules_leases.cpp
refusal check(const state& s, const provenance& from, const command::lease& c);
void effect(transaction& t, const provenance& from, const command::lease& c);
refusal check_watchdog(const state& s, const command::fence_proof& c); // is that proof good?
void free_leased(transaction& t, const node_name& node);               // what it frees

// rules_addresses.cpp
refusal check_served(const state& s, const node_name& author, const address::addresses_served& c);
void adopt_served(transaction& t, const address::addresses_served& c);
refusal check(const state& s, const provenance& from, const command::address_report& c);
void effect(transaction& t, const provenance& from, const command::address_report& c);
void end_address_lease(transaction& t, const holder_key& freed); // before a proof frees this holder
void follow_addresses(transaction& t);                           // after each command

// rules_tracking.cpp
refusal check_tracking(const state& s, const node_name& node, const address::tracking_results& results);
void set_tracking(transaction& t, const node_name& node, const address::tracking_results& results);
void trim_tracking(transaction& t); // after a configuration change

// rules_plugs.cpp
refusal check(const state& s, const provenance& from, const command::plug_report& c);
void effect(transaction& t, const provenance& from, const command::plug_report& c);
void note_possible_victim(transaction& t, const node_name& node); // it has gone down, perhaps with a wrong plug
void clear_victim(transaction& t, const node_name& node, log_index boot); // this boot has not lost power after all
void share_distrust(transaction& t); // with each device that has the same plug, such as a renamed one
bool plugs_can_prove(const state& s, const node_name& target, const attempt& a);
void forget_outdated_proofs(transaction& t); // after a change of the configuration
void note_fence_test(transaction& t, const command::fence_proof& proof, const attempt& a);
refusal check_off_plugs(const state& s, const command::node_lost& c);
void note_power_off(transaction& t, const node_name& target, const attempt& a); // with its proof
void note_interrupted_off(transaction& t, const node_name& target, const attempt& a); // its executor has not reported
void note_staying_off(transaction& t, const node_name& target); // its proof asks for no power-on

// rules_fencing.cpp
refusal check(const state& s, const provenance& from, const command::late_power_off& c);
void effect(transaction& t, const provenance& from, const command::late_power_off& c);
refusal check(const state& s, const provenance& from, const command::fence_attempt& c);
refusal check(const state& s, const provenance& from, const command::fence_failed& c);
refusal check(const state& s, const provenance& from, const command::fence_proof& c);
void effect(transaction& t, const provenance& from, const command::fence_attempt& c);
void effect(transaction& t, const provenance& from, const command::fence_failed& c);
void effect(transaction& t, const provenance& from, const command::fence_proof& c);

// Shared between them.

// The node's boots up to `boot` are dead, known by a proof of this kind: frees what accepts it, ends what waited for
// it.
void prove_dead(transaction& t, const node_name& node, log_index boot, config::proof_kind kind);
void mark_lost(transaction& t, const node_name& node, const lost& how);
// When its failure-timeout has passed, if that runs. Not while what it counts cannot be stopped, nor before the next
// boot of a node that died with it can have shown whether that has mended it.
std::optional<stamp> forgotten_at(const state& s, const failure_key& key, const failures& f);
// When an attempt is closed, is a call of its device known to have ended? Whoever executed it says so with what it came
// to; others close it while the power may still be switched.
enum class device_call : std::uint8_t { never_made, has_ended, may_go_on };
// The session is over: what it executed for others will not be reported.
void end_attempt_by_operator(transaction& t, const node_name& target, attempt::end how);
void end_attempts_of(transaction& t, const node_name& executor, device_call its);
// Ends the open attempt on the target, and closes the gate behind it [K7]: for late-margin; where a call may go on,
// after as long as one may take.
void end_attempt(transaction& t, const node_name& target, attempt::end how, const std::string& note, device_call its);
// Erases a holder, and its definition if nothing else needs it.
void free_holder(transaction& t, const holder_key& key);
// The same by a proof. What it was handing over has not let go in order, and is to be stopped where it was to arrive.
void free_by_proof(transaction& t, const holder_key& key);
// Replaces the configuration's record and what follows from it; at formation and at ConfigSet.
void install_configuration(transaction& t, const config::cluster& next, const std::set<resource_name>& reloadable = {});
void set_definition(transaction& t, const holder_key& key, log_index defined_at);
// Empty: every reference leads somewhere and every limit is kept. Else which does not.
std::string unsound(const config::cluster& c);
// The same of times.
std::string beyond_limits(const config::cluster& c);
// Sets what has still to be probed on a node; an empty list erases the record.
void put_inventory(transaction& t, const node_name& node, log_index boot, std::vector<resource_name> pending);

} // namespace troupe::cluster::rules
