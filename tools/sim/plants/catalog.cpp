#include "tools/sim/plants/catalog.hpp"

#include "actors/env/plant.hpp"

#include <algorithm>
#include <array>

namespace troupe::sim {

static constexpr auto plant_rows = std::to_array<plant_row>({
    {plant::answer_before_sync, "answer-before-sync", "I1",
     "acceptors and proposers speak before the record they speak of is durable", 3, theme::storm},
    {plant::forget_promise, "forget-promise", "I1", "a restart reads accepted values, but not what was promised", 3,
     theme::coups},
    {plant::count_minority, "count-minority", "I1", "half of the voters, rounded down, is called a quorum", 3},
    {plant::skip_phase_one_values, "skip-phase-one-values", "I1",
     "phase 1 counts promises and ignores the values in them", 3},
    {plant::let_refetched_voter_vote, "let-refetched-voter-vote", "I7",
     "a voter is known by its node, whatever journal it has", 3, theme::storm},
    {plant::accept_below_promise, "accept-below-promise", "I1",
     "an acceptor takes values of ballots lower than it promised", 3, theme::coups},
    {plant::choose_any_ballot, "choose-any-ballot", "I1",
     "a follower takes what it accepted for chosen, whatever ballot it is from", 3},
    {plant::ignore_failed_sync, "ignore-failed-sync", "I11", "a failed sync is taken for a good one", 3},
    {plant::own_clock_in_apply, "own-clock-in-apply", "I1",
     "apply() uses the node's calendar instead of the command's stamp", 3},
    {plant::trust_calendar, "trust-calendar", "I13", "the leader stamps commands with what its calendar shows", 3},
    {plant::skip_fence_wait, "skip-fence-wait", "I4", "what runs on a lost node is taken for stopped"},
    {plant::session_for_boot, "session-for-boot", "I3",
     "a new session of a daemon is taken for a new boot: nothing is held or looked for", 5, theme::machines},
    {plant::free_by_deadline, "free-by-deadline", "I3", "an act that has been open for too long is taken for done"},
    {plant::proof_by_name, "proof-by-name", "I5", "a proof frees whatever boot its node is in by then", 3, {},
     "late-confirmation"},
    {plant::monitor_frees, "monitor-frees", "I3", "a monitor that finds nothing frees its holder", 3, theme::agents},
    {plant::withdraw_frees, "withdraw-frees", "I3",
     "a withdrawn start is taken for not run before its node has answered"},
    {plant::acts_from_log, "acts-from-log", "I5", "a node carries out what an earlier life of it was told", 3},
    {plant::ignore_orders, "ignore-orders", "I6", "ready() knows no orders"},
    {plant::needless_fence, "needless-fence", "I9", "a daemon that is away is taken for a machine that is", 5,
     theme::machines},
    {plant::failed_is_off, "failed-is-off", "I4", "a fence call that failed is taken for done", 5, {}, "isolation"},
    {plant::skip_probe, "skip-probe", "I3", "whatever a probe finds is told as nothing"},
    {plant::skip_boot_probes, "skip-boot-probes", "I3", "a node that has rebooted counts as probed", 3},
    {plant::tell_first_finding, "tell-first-finding", "I8",
     "of what an instance's monitors find only the first word is told", 3, theme::agents},
    {plant::ignore_max_operations, "ignore-max-operations", "I10", "a node runs any number of operations at a time", 0},
    {plant::ring_while_waiting, "ring-while-waiting", "I10",
     "the director's alarm rings for a placement that waits for the last one's outcome"},
    {plant::demote_frees, "demote-frees", "I3", "what is being demoted is taken for demoted"},
    {plant::no_late_margin, "no-late-margin", "I5", "who was shot gets acts as soon as the attempt is closed", 5,
     theme::machines},
    {plant::forget_failures, "forget-failures", "I14", "each tick forgets them, old or not", 3, theme::agents},
    {plant::stand_after_boot, "stand-after-boot", "I9", "who has just booted takes part in an even split", 2,
     theme::machines, "fence-outage"},
    {plant::silence_is_proof, "silence-is-proof", "I1", "half of the voters goes on as soon as the others are silent",
     2},
    {plant::keep_old_proof, "keep-old-proof", "I9", "a proof counts although its node has spoken since", 2,
     theme::machines},
    {plant::half_goes_on, "half-goes-on", "I1", "half of the voters leads without electing itself", 2},
    {plant::keep_attributes, "keep-attributes", "I14", "what lasts until a reboot is there after it", 3},
    {plant::erase_other_claims, "erase-other-claims", "I14", "a directive keeps only its effective claim", 3, {},
     "claims"},
    {plant::keep_removed_requests, "keep-removed-requests", "I14", "a start request outlives its resource", 3, {},
     "claims"},
    {plant::trust_lease, "trust-lease", "I3", "what a watchdog guards is free as soon as its node is lost", 3},
    {plant::tell_nobody, "tell-nobody", "I14", "a round of notices begins with its act", 3, theme::days},
    {plant::storage_for_death, "storage-for-death", "I4", "who is shut out of the storage holds nothing any more", 3,
     {}, "storage"},
    {plant::forget_shut_out, "forget-shut-out", "I4", "a join forgets that its boot was shut out of the storage", 3,
     {}, "storage"},
    {plant::let_in_unasked, "let-in-unasked", "I4", "a node lets itself in to the storage, whatever the log says", 3,
     {}, "storage"},
    {plant::one_proof_for_all, "one-proof-for-all", "I1", "the proof for one of the other half counts for all of it",
     4},
    {plant::watchdog_for_death, "watchdog-for-death", "I4", "a watchdog's word frees all that its node holds", 3, {},
     "only-watchdogs"},
    {plant::witness_looks, "witness-looks", "I6", "a witness that joins has to look for services", 3},

    {plant::groups_wait_for_fenced, "groups-wait-for-fenced", "I8", "no group starts until a fenced node has returned",
     0},
    {plant::primary_waits_for_fenced, "primary-waits-for-fenced", "I8",
     "nothing is promoted until a fenced node has returned", 0},
    {plant::both_fence_at_once, "both-fence-at-once", "I9",
     "both halves of an even split take the first turn to fence", 0},
    // Fencing
    {plant::fence_each_other, "fence-each-other", "I9", "a node fences while it is being fenced", 3, {},
     "failing-stops"},
    {plant::retry_out_of_turn, "retry-out-of-turn", "I9", "with the link cut, fencing is retried at any time", 2, {},
     "fence-outage"},
    {plant::swap_turns_at_restart, "swap-turns-at-restart", "I9", "a restarted daemon takes the turns of its peer", 2,
     {}, "restart-during-cut"},
    {plant::skip_power_cycle, "skip-power-cycle", "I8", "a rebooted node is never fenced to get a power proof", 3, {},
     "power-only"},
    {plant::trust_wrong_plug, "trust-wrong-plug", "I4", "a plug that is known to be wrong stays trusted", 3, {},
     "wrong-plug"},
    {plant::trust_swapped_plug, "trust-swapped-plug", "I3", "a node that went down with a wrong plug keeps its own", 3,
     {}, "swapped-plugs"},
    {plant::keep_executor, "keep-executor", "I8", "one node makes all attempts to fence a target", 3, {},
     "dead-devices"},
    {plant::wait_out_silence, "wait-out-silence", "I8", "a silent fence device gets its whole timeout", 3, {},
     "silent-devices"},
    {plant::stop_before_proof, "stop-before-proof", "I15", "one of two nodes stops as soon as fencing has failed", 2,
     {}, "fence-outage"},
    {plant::keep_single_voter, "keep-single-voter", "I7", "a single voter does not share its vote with one other node",
     3, {}, "witness-down"},
    {plant::blame_every_off_plug, "blame-every-off-plug", "I16", "the plug of a node without power counts as wrong", 0},
    {plant::distrust_idle_supply, "distrust-idle-supply", "I16", "a redundant supply that is off counts as a wrong plug",
     3, {}, "one-supply"},
    {plant::forget_power_on, "forget-power-on", "I7", "a power-on that has failed is not retried", 0},
    {plant::forget_lost_starts, "forget-lost-starts", "I14", "the loss of a node during a start is not counted", 3, {},
     "crashing-start"},

    // Stalled nodes
    {plant::ignore_stalls, "ignore-stalls", "I8", "a node that answers counts as healthy", 3, {}, "stalled-node"},
    {plant::stop_during_stall, "stop-during-stall", "I9", "a blocked quorum counts as no quorum", 3, {},
     "disk-freezes"},
    {plant::trust_one_way_link, "trust-one-way-link", "I9", "a node that hears the leader never asks for a relay", 3,
     {}, "one-way-links"},
    {plant::trust_deaf_peer, "trust-deaf-peer", "I8", "a voter that sends but does not hear is never fenced", 2, {},
     "deaf-peer"},
    {plant::wait_for_stalled_peer, "wait-for-stalled-peer", "I8", "a rebooted voter never fences a stalled peer", 2,
     {}, "reboot-beside-stall"},

    // Addresses
    {plant::lapse_early, "lapse-early", "I3", "a voter waits only half a lease before it logs a lapse", 3, {},
     "only-addresses"},
    {plant::lease_without_grants, "lease-without-grants", "I3", "a holder swaps its timers without any grant", 3, {},
     "only-addresses"},
    {plant::keep_freed_address, "keep-freed-address", "I3", "an address loses its gate after an expiry, and stays", 3,
     {}, "only-addresses"},
    {plant::gate_in_maintenance, "gate-in-maintenance", "I9", "an address keeps its gate in maintenance", 3, {},
     "only-addresses"},
    {plant::skip_announcements, "skip-announcements", "I8", "no address is announced", 3, {}, "only-addresses"},
    {plant::never_lapse, "never-lapse", "I8", "no voter logs a lapse", 3, {}, "only-addresses"},
    {plant::never_confirm_expiry, "never-confirm-expiry", "I8", "a node never confirms the expiry of its lease", 3, {},
     "only-addresses"},
    {plant::lease_needs_all_voters, "lease-needs-all-voters", "I9", "a holder needs the grants of all voters", 3, {},
     "only-addresses"},
    {plant::ignore_tracks, "ignore-tracks", "I8", "every track and carrier is reported to hold", 3, {},
     "only-addresses"},
    // Networks
    {plant::full_size_segments, "full-size-segments", "I9", "streams use the full Ethernet segment size", 3, {},
     "mtu-black-hole"},
    {plant::redial_blocked_address, "redial-blocked-address", "I9",
     "a stalled stream is dialled again at the same address", 3, {}, "two-networks"},
    {plant::ignore_seed_addresses, "ignore-seed-addresses", "I8", "stored addresses replace those of the seeds", 3, {},
     "renumbering"},

    // Restored snapshots and recovery
    {plant::skip_boot_wait, "skip-boot-wait", "I1", "a sole voter that boots does not look for its peer", 2, {},
     "restored-snapshot"},
    {plant::merge_forks, "merge-forks", "I1", "peers do not compare their logs", 2, {}, "forked-snapshot"},
    {plant::forget_operator_changes, "forget-operator-changes", "I2",
     "the only log with an operator's change is given up", 2, {}, "kept-fork"},
    {plant::ignore_certificates, "ignore-certificates", "I3", "a restored node rejects the peers that joined later", 3,
     {}, "early-snapshot"},
    {plant::found_without_asking, "found-without-asking", "I1", "a founder does not ask the nodes without a vote", 3,
     {}, "second-founding"},
    {plant::ignore_recovery, "ignore-recovery", "I7", "a node that returns does not follow a recovered cluster", 2, {},
     "recover"},

    // Resources in an unknown state
    {plant::ignore_replacements, "ignore-replacements", "I3", "a resource starts while the one it replaces is active",
     3, {}, "renames"},
    {plant::lost_is_probed, "lost-is-probed", "I4", "a lost node that is not fenced counts as probed", 3, {},
     "moved-by-hand"},
    {plant::new_is_probed, "new-is-probed", "I4", "a node that has never joined counts as probed", 3, {}, "new-node"},
    {plant::unprobed_is_stopped, "unprobed-is-stopped", "I9",
     "a resource whose probe has not answered counts as stopped", 3, {}, "adoption"},
    {plant::trust_late_nodes, "trust-late-nodes", "I6", "what a node ran before a power cut counts as running", 3, {},
     "late-node"},
    {plant::skip_repair, "skip-repair", "I8", "the engine's proposal is committed without a repair", 0},
    {plant::only_direct_stop_orders, "only-direct-stop-orders", "I6",
     "a stop ignores the orders of removed resources, and those through inactive ones", 0},
    {plant::wait_for_any_dependent, "wait-for-any-dependent", "I8", "a clone instance waits for a dependent elsewhere",
     3, {}, "slow-dependent"},

    // Changes of the configuration
    {plant::accept_conflicts, "accept-conflicts", "I14", "the daemon does not check a new configuration", 0},
    {plant::ignore_sharing, "ignore-sharing", "I14", "the daemon refuses a conflict that is declared as intended", 0},
    {plant::overwrite_changes, "overwrite-changes", "I17", "a change replaces the changes that have overtaken it", 0},
    {plant::restore_blindly, "restore-blindly", "I17", "a restore undoes requests that are newer than its preview", 0},
    {plant::keep_outdated_failures, "keep-outdated-failures", "I14",
     "a failure still counts after a change of parameters", 0},

    // The survival forecast
    {plant::promise_without_fencing, "promise-without-fencing", "I8",
     "status promises a failover with a failing fence device", 3, {}, "promised-loss"},
    {plant::misplaced_fence_device, "misplaced-fence-device", "I8",
     "status counts on a device that fails with its site", 3, {}, "promised-site-loss"},

    // Watchdogs and live migration
    {plant::ignore_watchdog_close, "ignore-watchdog-close", "I3",
     "a lease does not allow for the feeding at the daemon's death", 3, {}, "watchdog-close"},
    {plant::trust_any_watchdog, "trust-any-watchdog", "I3", "a driver without WDIOF_MAGICCLOSE gets a lease", 3, {},
     "watchdog-no-magic-close"},
    {plant::ignore_nowayout, "ignore-nowayout", "I9", "a watchdog that cannot be stopped is no longer fed", 3, {},
     "watchdog-nowayout"},
    {plant::disarm_under_lease, "disarm-under-lease", "I3", "the last node of a shutdown disarms and keeps its lease",
     3, {}, "watchdog-shutdown"},
    {plant::stop_voids_lease, "stop-voids-lease", "I8", "a stop for a dead node voids its watchdog proof", 3, {},
     "watchdog-stop"},
    {plant::disarm_during_migration, "disarm-during-migration", "I3",
     "an isolated migration target disarms its watchdog", 3, {}, "watchdog-migration"},
    {plant::lease_with_two_voters, "lease-with-two-voters", "I9",
     "one of two voters feeds its watchdog only with quorum", 2, {}, "watchdog-survivor"},
    {plant::trust_missing_sbd, "trust-missing-sbd", "I3", "the SBD agent does not check that sbd runs", 3, {},
     "sbd-missing"},
    {plant::ignore_dampening, "ignore-dampening", "I14", "a delayed attribute changes at once", 3, {}, "dampening"},

    // Operations
    {plant::drain_every_node, "drain-every-node", "I17", "a drain puts every node in standby", 3, {}, "operations"},
    {plant::succeed_at_once, "succeed-at-once", "I17", "an operation succeeds when it is admitted", 3, {},
     "operations"},
    {plant::refuse_afterwards, "refuse-afterwards", "I17", "an operation that has succeeded counts as refused", 3, {},
     "operations"},
    {plant::crashed_is_patched, "crashed-is-patched", "I17",
     "a node that is fenced or crashes during its patch counts as done", 3, {}, "operations"},
    {plant::ignore_deadlines, "ignore-deadlines", "I17", "an operation does not end at its deadline", 3, {},
     "operations"},
    {plant::keep_claims, "keep-claims", "I17", "an operation keeps its claim when it ends", 3, {}, "operations"},
    {plant::pin_after_switchover, "pin-after-switchover", "I17", "a switchover leaves a move behind", 3, {},
     "operations"},
    {plant::ticket_fences_others, "ticket-fences-others", "I9",
     "the revocation of a ticket fences a node that holds nothing", 3, {}, "operations"},
});

static constexpr bool each_plant_has_one_row() {
  std::array<int, static_cast<std::size_t>(plant::count)> rows_of{};
  for (const auto& each : plant_rows) ++rows_of.at(static_cast<std::size_t>(each.id));
  return std::ranges::all_of(rows_of, [](int n) { return n == 1; });
}
static_assert(each_plant_has_one_row(), "each enumerator of actors/env/plant.hpp needs exactly one row");

std::span<const plant_row> plants() {
  return plant_rows;
}

const plant_row* plant_named(std::string_view name) {
  auto found = std::ranges::find(plant_rows, name, &plant_row::name);
  return found == plant_rows.end() ? nullptr : &*found;
}

} // namespace troupe::sim
