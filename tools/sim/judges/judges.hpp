// All judges. invariants.cpp lists them by invariant, and each file begins with its rule.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

class world;

std::unique_ptr<observer> one_side_goes_on();
std::unique_ptr<observer> only_the_last_starts();
std::unique_ptr<observer> single_active();
std::unique_ptr<observer> single_promoted();
std::unique_ptr<observer> found_twice();
std::unique_ptr<observer> late_starts();
std::unique_ptr<observer> probed_after_reboot();
std::unique_ptr<observer> idle_witness();
std::unique_ptr<observer> fence_first();
std::unique_ptr<observer> no_stale_act();
std::unique_ptr<observer> no_early_act();
std::unique_ptr<observer> sound_grants();
std::unique_ptr<observer> order_and_place();
std::unique_ptr<observer> recovery();
std::unique_ptr<observer> keeps_majority();
std::unique_ptr<observer> calm_stays_calm();
std::unique_ptr<observer> no_needless_fencing();
std::unique_ptr<observer> no_needless_stops();
std::unique_ptr<observer> loss_brake();
std::unique_ptr<observer> early_losses_are_true();
std::unique_ptr<observer> last_resorts_come_last();
std::unique_ptr<observer> in_turn();
std::unique_ptr<observer> scarcity_heeded();
std::unique_ptr<observer> new_votes();
std::unique_ptr<observer> switched_on_again();
std::unique_ptr<observer> monitors_borne();
std::unique_ptr<observer> failures_pause();
std::unique_ptr<observer> lost_starts_count();
std::unique_ptr<observer> told_after();
std::unique_ptr<observer> ends_in_time();
std::unique_ptr<observer> best_promoted();
std::unique_ptr<observer> steady_leader();
std::unique_ptr<observer> bounds();
std::unique_ptr<observer> no_poison();
std::unique_ptr<observer> trusted_journals();
std::unique_ptr<observer> lasting_memory();
std::unique_ptr<observer> no_needless_resets();
std::unique_ptr<observer> last_word();
std::unique_ptr<observer> keys_kept();
std::unique_ptr<observer> guarded();
std::unique_ptr<observer> alerted();
std::unique_ptr<observer> cluster_time();
std::unique_ptr<observer> told_before();
std::unique_ptr<observer> gone_after_reboot();
std::unique_ptr<observer> failures_age();
std::unique_ptr<observer> sound_moves();
std::unique_ptr<observer> maintenance_kept();
std::unique_ptr<observer> failure_policies();
std::unique_ptr<observer> stalls_tolerated();
std::unique_ptr<observer> lone_nodes();
std::unique_ptr<observer> delayed_attributes();
std::unique_ptr<observer> claims_end_by_their_origin();
std::unique_ptr<observer> records_end_with_their_object();
std::unique_ptr<observer> starts_and_stops_hold();
std::unique_ptr<observer> parallel_changes_are_merged(); // it compares the start timeouts, which the draw changes
std::unique_ptr<observer> restores_keep_newer_requests();
std::unique_ptr<observer> stop_keeps_watchdog_proof();
std::unique_ptr<observer> survivor_is_not_reset();
std::unique_ptr<observer> survivor_can_serve(const situation& w);
std::unique_ptr<observer> shutdowns_keep_quorum();
std::unique_ptr<observer> votes_return(const situation& w);
std::unique_ptr<observer> refusals_change_nothing();
std::unique_ptr<observer> typing_mistakes_are_refused();
std::unique_ptr<observer> failures_expire_with_parameters();
std::unique_ptr<observer> majority_has_written(const situation& w);
std::unique_ptr<observer> failed_syncs_are_noticed(const situation& w);
std::unique_ptr<observer> disks_have_one_user(const situation& w);
std::unique_ptr<observer> running_services_are_adopted(const situation& w);
std::unique_ptr<observer> cold_start_keeps_order(const situation& w);
std::unique_ptr<observer> leases_are_backed(world& w); // reads the watchdog devices, so run_seed() adds it
std::unique_ptr<observer> addresses_have_one_holder(const situation& w);
std::unique_ptr<observer> addresses_fail_over(const situation& w);
std::unique_ptr<observer> lost_holders_return(const situation& w);
std::unique_ptr<observer> addresses_have_no_gaps(const situation& w);
std::unique_ptr<observer> addresses_survive_maintenance(const situation& w);
std::unique_ptr<observer> addresses_resist_meddling(const situation& w);
std::unique_ptr<observer> addresses_are_announced(const situation& w);
std::unique_ptr<observer> addresses_follow_tracks(const situation& w);
std::unique_ptr<observer> pair_takes_over(const situation& w);
std::unique_ptr<observer> pair_keeps_serving(const situation& w);
std::unique_ptr<observer> log_follows_pair(const situation& w);
std::unique_ptr<observer> it_serves(const situation& w);
std::unique_ptr<observer> outages_are_recorded(const situation& w);
std::unique_ptr<observer> ok_is_true(const situation& w);
std::unique_ptr<observer> plug_alarms_are_true(const situation& w);
std::unique_ptr<observer> supplies_are_restored(const situation& w);
std::unique_ptr<observer> assurances_hold(const situation& w);
std::unique_ptr<observer> requests_are_recorded(const situation& w);
std::unique_ptr<observer> requests_take_effect(const situation& w);
std::unique_ptr<observer> shutdown_stops_everything(const situation& w);
std::unique_ptr<observer> fencing_has_a_cause(const situation& w);
std::unique_ptr<observer> dependents_wait_for_checks(const situation& w);
std::unique_ptr<observer> operations_are_limited(const situation& w);
std::unique_ptr<observer> operations_cost_nothing(const situation& w);
std::unique_ptr<observer> operation_results_are_true(const situation& w);
std::unique_ptr<observer> requests_announce_costs(const situation& w);
std::unique_ptr<observer> fence_tests_stop_nothing(const situation& w);
std::unique_ptr<observer> operations_end(const situation& w);
std::unique_ptr<observer> tickets_fence_only_holders(const situation& w);
std::unique_ptr<observer> commits_survive(const situation& w);

} // namespace troupe::sim
