#include "messages/types/assert.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

class agreement_observer final : public observer {
public:
  void applied(instant at, machine_index who, const node::applied_command& what) override {
    auto [first, fresh] = seen_.try_emplace({what.lineage, what.index}, record{who, what});
    if (fresh) return;
    if (first->second.who != who) count_case();
    const auto& earlier = first->second;
    if (earlier.what.command != what.command)
      report(at, "I1",
             fmt::format("at index {} n{} applied a command that is not the one of n{}", what.index.value,
                         who.value + 1, earlier.who.value + 1));
    else if (earlier.what.state != what.state)
      report(at, "I1",
             fmt::format("after index {} n{} is in another state than n{}", what.index.value, who.value + 1,
                         earlier.who.value + 1));
  }

private:
  struct record {
    machine_index who;
    node::applied_command what;
  };
  std::map<std::pair<lineage_id, log_index>, record> seen_;
};

} // namespace

std::unique_ptr<observer> agreement() {
  return std::make_unique<agreement_observer>();
}

void invariant_registry::add(std::string invariant, std::string says, factory make) {
  static const std::set<std::string> known{"I1", "I2",  "I3",  "I4",  "I5",  "I6",  "I7", "I8",
                                           "I9", "I10", "I11", "I13", "I14", "I15", "I16", "I17", "I18"};
  TROUPE_ASSERT(known.contains(invariant), "an observer serves an invariant of the design");
  rows_.push_back({std::move(invariant), std::move(says), std::move(make)});
}

void invariant_registry::add(std::string invariant, std::string says, std::function<std::unique_ptr<observer>()> make) {
  add(std::move(invariant), std::move(says), [make = std::move(make)](const situation&) { return make(); });
}

std::vector<std::unique_ptr<observer>> invariant_registry::make_all() const {
  std::vector<std::unique_ptr<observer>> all;
  auto shared = std::make_unique<situation>();
  for (const auto& each : rows_) all.push_back(each.make(*shared));
  all.insert(all.begin(), std::move(shared));
  return all;
}

invariant_registry standard_invariants() {
  invariant_registry all;
  all.add("I1", "no two nodes apply different commands at one index", agreement);
  all.add("I1", "no two sides ever hold a vote by themselves at once", one_side_goes_on);
  all.add("I2", "what was acknowledged survives", durability);
  all.add("I2", "who was told what became of his order finds just that in the log", kept_word);
  all.add("I2", "no node loses its memory by a crash", trusted_journals);
  all.add("I2", "what a node has written down is there when it starts again", lasting_memory);
  all.add("I3", "a service runs on no more machines than it may", single_active);
  all.add("I3", "no more instances are promoted than may be", single_promoted);
  all.add("I3", "what the system starts twice is ended at once", found_twice);
  all.add("I3", "what the system starts late is looked for", late_starts);
  all.add("I3", "every resource is probed after a reboot", probed_after_reboot);
  all.add("I4", "nothing that may still run on a lost machine starts elsewhere", fence_first);
  all.add("I4", "who was not the last never starts alone", only_the_last_starts);
  all.add("I4", "what may start elsewhere on a watchdog's word is guarded by one", guarded);
  all.add("I4", "who is shut out of the shared disks stays so until he boots", keys_kept);
  all.add("I5", "an act begins once, in the session that it names", no_stale_act);
  all.add("I5", "what the kernel has let pass is right", sound_grants);
  all.add("I5", "no act begins before late-margin is over", no_early_act);
  all.add("I6", "nothing starts before, beside or where it must not, nor stops too soon", order_and_place);
  all.add("I6", "instances that come in turn do", in_turn);
  all.add("I6", "no node gets more than it has, and what is serial is", scarcity_heeded);
  all.add("I6", "a witness runs nothing", idle_witness);
  all.add("I7", "what is asked when all is well is answered", progress);
  all.add("I7", "after the faults everything runs that has a place, and the cluster is at rest", recovery);
  all.add("I7", "who has lost his journal votes with the new one", new_votes);
  all.add("I7", "who was switched off to prove him dead is switched on again", switched_on_again);
  all.add("I7", "fencing leaves no supply of a running node off", supplies_are_restored);
  all.add("I8", "a stop for a dead node keeps its watchdog proof valid", stop_keeps_watchdog_proof);
  all.add("I8", "in a calm world nothing goes away", calm_stays_calm);
  all.add("I8", "every resource and primary runs that can run on a healthy quorum", it_serves);
  all.add("I9", "fencing never powers off a majority of the voters", keeps_majority);
  all.add("I9", "whoever answered is not fenced", no_needless_fencing);
  all.add("I9", "a silence that is tolerated stops nothing", no_needless_stops);
  all.add("I9", "a monitor's failure that is tolerated costs nothing", monitors_borne);
  all.add("I9", "no more machines are given up at once than the brake lets", loss_brake);
  all.add("I9", "a node that is lost by a reading of its plugs has lost its power", early_losses_are_true);
  all.add("I9", "a last resort waits for the lower fencing levels", last_resorts_come_last);
  all.add("I9", "a watchdog resets nobody who is well", no_needless_resets);
  all.add("I9", "a watchdog does not reset the survivor of two voters", survivor_is_not_reset);
  all.add("I9", "while all are well, who leads goes on to lead", steady_leader);
  all.add("I9", "short stalls and a single failed link are tolerated", stalls_tolerated);
  all.add("I10", "mailboxes and numbers of actors stay bounded", bounds);
  all.add("I11", "nothing halts a replica or breaks an assertion", no_poison);
  all.add("I13", "no calendar hastens the time of the cluster", cluster_time);
  all.add("I14", "who asked for notices is told before", told_before);
  all.add("I14", "what lasts until a reboot is gone after it", gone_after_reboot);
  all.add("I14", "failures are forgotten in time, not before", failures_age);
  all.add("I14", "what fails again and again is started with pauses", failures_pause);
  all.add("I14", "a start that crashes its machine counts as failed", lost_starts_count);
  all.add("I14", "who was told before is told after", told_after);
  all.add("I14", "what is said until a date ends then", ends_in_time);
  all.add("I14", "of what an agent says of its node the last word stands", last_word);
  all.add("I14", "a delayed attribute changes after its delay, on all nodes together", delayed_attributes);
  all.add("I14", "who is to be told what becomes of nodes is told", alerted);
  all.add("I14", "the best instance is promoted", best_promoted);
  all.add("I9", "a healthy resource does not move without a reason", sound_moves);
  all.add("I14", "nobody touches what is in maintenance, and its end is noticed", maintenance_kept);
  all.add("I14", "on-fail and on-twice have their documented consequences", failure_policies);
  all.add("I14", "one directive does not erase another", claims_end_by_their_origin);
  all.add("I14", "no record outlives its resource", records_end_with_their_object);
  all.add("I14", "the newest start or stop decides, and no configuration change ends a stop", starts_and_stops_hold);
  all.add("I15", "without a quorum a node stops what it runs, or goes on, as configured", lone_nodes);
  all.add("I1", "a majority has written each committed command", majority_has_written);
  all.add("I2", "a voter gives up its journal after a failed sync", failed_syncs_are_noticed);
  all.add("I3", "a disk changes hands only after its user has stopped", disks_have_one_user);
  all.add("I4", "a service that was started by hand is adopted", running_services_are_adopted);
  all.add("I5", "a refused command changes no node and no instance", refusals_change_nothing);
  all.add("I14", "a configuration with a conflict is refused", typing_mistakes_are_refused);
  all.add("I14", "failures expire when the parameters change", failures_expire_with_parameters);
  all.add("I6", "orders hold after a power cut", cold_start_keeps_order);
  all.add("I6", "dependents wait for health checks", dependents_wait_for_checks);
  all.add("I10", "a node runs at most max-operations", operations_are_limited);
  all.add("I9", "fencing has a cause on the machines", fencing_has_a_cause);
  all.add("I16", "no outage is missing, too short, too long, too vague or never closed", outages_are_recorded);
  all.add("I16", "when status says ok, every wanted service works", ok_is_true);
  all.add("I16", "a working plug is not blamed", plug_alarms_are_true);
  all.add("I16", "a promised loss is survived, and an accepted request costs no quorum or service", assurances_hold);
  all.add("I17", "answers agree with the log", requests_are_recorded);
  all.add("I17", "accepted requests take effect", requests_take_effect);
  all.add("I17", "simultaneous changes are merged, or refused for a conflict", parallel_changes_are_merged);
  all.add("I17", "a restore undoes no newer request", restores_keep_newer_requests);
  all.add("I17", "a shutdown stops the resources", shutdown_stops_everything);
  all.add("I17", "an admitted operation costs neither quorum nor a service", operations_cost_nothing);
  all.add("I17", "the result of an operation is true", operation_results_are_true);
  all.add("I17", "an operation ends by its deadline, and leaves nothing behind", operations_end);
  all.add("I9", "the revocation of a ticket fences only its holders", tickets_fence_only_holders);
  all.add("I3", "an address is served on one machine at a time", addresses_have_one_holder);
  all.add("I8", "an address fails over without fencing", addresses_fail_over);
  all.add("I8", "a node whose lease has expired can hold addresses again", lost_holders_return);
  all.add("I8", "an address is announced after a move and after a partition", addresses_are_announced);
  all.add("I8", "an address leaves an unfit node, if a fit one exists", addresses_follow_tracks);
  all.add("I8", "a removed address returns, and a duplicate is reported", addresses_resist_meddling);
  all.add("I9", "a healthy holder of an address has no gap", addresses_have_no_gaps);
  all.add("I9", "an address in maintenance is served without a daemon", addresses_survive_maintenance);
  all.add("I7", "a healthy node gets its vote back while a witness is down", votes_return);
  all.add("I8", "a graceful shutdown leaves quorum to the nodes that stay", shutdowns_keep_quorum);
  all.add("I9", "the node of a pair that can serve has the first turn to fence", survivor_can_serve);
  all.add("I17", "a request costs only what it names or warns of", requests_announce_costs);
  all.add("I17", "a fence request stops nothing on a healthy node", fence_tests_stop_nothing);
  all.add("I8", "either node of a plain pair takes an address over in time", pair_takes_over);
  all.add("I9", "a node of a plain pair serves an address as long as it is allowed and fit", pair_keeps_serving);
  all.add("I16", "the log names the node of a plain pair that serves an address", log_follows_pair);
  all.add("I18", "no confirmed commit is lost", commits_survive);
  return all;
}

} // namespace troupe::sim
