// The judges of services: what they hold the world to, one file each. The invariants are the design's.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

// I1: no two sides ever hold a vote by themselves at once.
std::unique_ptr<observer> one_side_goes_on();
// I4: who was not the last never starts alone.
std::unique_ptr<observer> only_the_last_starts();
// I3: a service runs on no more machines than its configuration says, whatever anybody believes.
std::unique_ptr<observer> single_active();
// I3: of a promotable service no more instances are promoted than its configuration says.
std::unique_ptr<observer> single_promoted();
// I3: what the system has started by itself, beyond what may run, is ended as soon as the cluster knows of it.
std::unique_ptr<observer> found_twice();
std::unique_ptr<observer> late_starts();
// I3: after a reboot, every resource is probed on the node.
std::unique_ptr<observer> probed_after_reboot();
// I6: a witness runs nothing, neither for a service nor against another machine.
std::unique_ptr<observer> idle_witness();
// I4: what ran on a machine when it was declared lost counts as running there until the power of that boot is off, or
// until it has joined again and has looked: nothing starts beyond the limit meanwhile.
std::unique_ptr<observer> fence_first();
// I5: an act begins once, on its node, in the session that it names, and not after its end or withdrawal was reported.
std::unique_ptr<observer> no_stale_act();
// I5: after a fence attempt its target gets no acts until late-margin is over.
std::unique_ptr<observer> no_early_act();
// I3, I5: what the kernel has let pass is right, as far as the log itself shows.
std::unique_ptr<observer> sound_grants();
// I6: no service starts before what it must come after, beside what it must be apart from, or where it must never be;
// and none stops before what comes after it.
std::unique_ptr<observer> order_and_place();
// I7: after the faults everything runs that has a place, as configured, and nothing is left open.
std::unique_ptr<observer> recovery();
// I8: a service that died gets an operation in bounded time while nothing else is wrong.
std::unique_ptr<observer> independence();
// I8: who falls silent is given up in time.
std::unique_ptr<observer> failover();
// I9: fencing never powers off a majority of the voters.
std::unique_ptr<observer> keeps_majority();
// I8: in a world without faults nothing goes away.
std::unique_ptr<observer> calm_stays_calm();
// I9: whoever answered is not fenced, and no boot is fenced that is known to be dead.
std::unique_ptr<observer> no_needless_fencing();
// I9: no node stops its services by itself for a silence that is tolerated.
std::unique_ptr<observer> no_needless_stops();
// I9: no more machines are given up at once than the brake lets.
std::unique_ptr<observer> loss_brake();
// I6: the instances of an ordered clone start one after the other.
std::unique_ptr<observer> in_turn();
// I6: capacity, serial orders and `look = false`.
std::unique_ptr<observer> scarcity_heeded();
// I7: who can hear the others again reads soon what he has missed.
std::unique_ptr<observer> following();
// I7: a voter that has lost its journal votes again, with the new one.
std::unique_ptr<observer> new_votes();
// I7: who was switched off to prove him dead is switched on again.
std::unique_ptr<observer> switched_on_again();
// I9: monitors that fail less often in a row than is tolerated cost no service.
std::unique_ptr<observer> monitors_borne();
// I14: what fails again and again is started with growing pauses, and a good start ends the row.
std::unique_ptr<observer> failures_pause();
// I14: the loss of a node during a start counts as a failure of that start.
std::unique_ptr<observer> lost_starts_count();
// I14: who was told that something is about to be done is told when it is.
std::unique_ptr<observer> told_after();
// I14: what is said until a date ends then.
std::unique_ptr<observer> ends_in_time();
// I14: the instance is promoted of which agents and operators speak best.
std::unique_ptr<observer> best_promoted();
// I9: while all are well, who leads goes on to lead.
std::unique_ptr<observer> steady_leader();
// I10: mailboxes and numbers of actors stay bounded.
std::unique_ptr<observer> bounds();
// I11: nothing halts a replica, and no actor ends by an assertion.
std::unique_ptr<observer> no_poison();
// I2: no node loses its memory by a crash.
std::unique_ptr<observer> trusted_journals();
// I2: what a node has written down is there when it starts again.
std::unique_ptr<observer> lasting_memory();
// I5: what a node reports is heard.
std::unique_ptr<observer> sound_words();
// I8: who is to be proved dead is tried in all ways that there are.
std::unique_ptr<observer> other_ways();
// I9: a watchdog resets nobody who is well.
std::unique_ptr<observer> no_needless_resets();
// I14: of what an agent says of its node the last word stands.
std::unique_ptr<observer> last_word();
// I4, I6: who is shut out of the shared disks stays so until he boots, and nothing starts there without a key.
std::unique_ptr<observer> keys_kept();
// I4: what may start elsewhere on a watchdog's word is guarded by one.
std::unique_ptr<observer> guarded();
// I14: who is to be told what becomes of nodes is told.
std::unique_ptr<observer> alerted();
// I12: the plan of a state in which some of a plan has been carried out is the rest of it.
std::unique_ptr<observer> stability();
// I13: the cluster's time passes no faster than the world's, whatever calendars say.
std::unique_ptr<observer> cluster_time();
// I14: notices come before the act, attributes go with the boot, failures age.
std::unique_ptr<observer> told_before();
std::unique_ptr<observer> gone_after_reboot();
std::unique_ptr<observer> failures_age();
// I14: the plan heeds what operators and the configuration say of places; nobody touches what is in maintenance.
std::unique_ptr<observer> wishes_heeded();
// I9, I14: what is well is not moved for nothing, nor given to who may not act yet.
std::unique_ptr<observer> sound_moves();
std::unique_ptr<observer> maintenance_kept();
// I14: on-fail and on-twice have their documented consequences.
std::unique_ptr<observer> failure_policies();
// I9: short freezes, freezes of all disks and a single failed link cause no loss and no stop.
std::unique_ptr<observer> stalls_tolerated();
// I15: who has no quorum stops what it runs, or goes on, as configured.
std::unique_ptr<observer> lone_nodes();

} // namespace troupe::sim
