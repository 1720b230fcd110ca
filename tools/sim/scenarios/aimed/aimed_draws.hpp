// The draws that act on a running cluster. Each function is called once, and schedules its steps on the stage.
#pragma once

namespace troupe::sim {

class stage;

// moments.cpp
void aim_at_operations(stage& s);   // a node fails just as it begins or ends an action or a fence call
void aim_at_leaders(stage& s);      // a leader freezes with an open proposal, and wakes when its successor is cut off
void aim_at_leader_links(stage& s); // one fails in one direction, and later one in the other
void aim_stall(stage& s);           // at a node whose service then fails
void confirm_late(stage& s);        // that a node is off; the request arrives after the node has rejoined
void aim_at_primary(stage& s);      // the node of a primary and a group is lost for a minute
void aim_power_cut(stage& s);       // the node that others depend on boots last
void crash_at_start(stage& s);      // the start of a new resource crashes its machine, up to three times
void aim_at_promises(stage& s);     // the node or site is lost whose loss `status` promises to survive

// requests/operation_draws.cpp
void request_operations(stage& s); // each kind except a removal comes first in one of five consecutive seeds
void request_operations_in_faults(stage& s);
void request_rolling_updates(stage& s);
void request_debug_starts(stage& s);

// failing_calls.cpp
void fail_restarts(stage& s);
void fail_calls(stage& s);
void fence_slowly(stage& s);
void interrupt_fencing(stage& s); // the executor restarts when only one of two supplies is off

// departures.cpp
void shut_down_in_turn(stage& s);      // a majority of the voters, gracefully
void cut_link_of_unfit_node(stage& s); // it has just lost its carrier, or is being drained

// fence_tests.cpp
void test_plugs(stage& s);
void fail_fence_test(stage& s);
void run_fence_test(stage& s);
void reach_last_resort(stage& s);

// reconfigurations.cpp
void rename_volumes(stage& s);        // or exchange their disks
void adopt_services(stage& s);        // their probes answer in any order
void remove_stacks(stage& s);         // a running group, or a chain of orders
void move_by_hand(stage& s);          // an unmanaged resource, to a node that is cut off
void add_node_with_service(stage& s); // its daemon starts later
void extend_clone(stage& s);          // while a dependent starts slowly

// requests/claim_draws.cpp
void overlap_claims(stage& s);
void request_for_group(stage& s);

// requests/parallel_changes.cpp
void change_in_parallel(stage& s); // two changes of one version, or a restore and a stop

// requests/typing_mistakes.cpp
void make_typing_mistakes(stage& s); // some of them are declared as intended

// address_faults.cpp
void aim_at_addresses(stage& s); // at their holders, their voters and their tracks

// scenarios/database_draws.cpp
void aim_at_database(stage& s); // its primary fails while a replica lags, restarts or cannot answer

// pair_faults.cpp
void aim_at_pair(stage& s); // at either node, and at each of its two networks in each direction

// guarded_resource.cpp: each adds one resource that accepts the watchdog proof
void kill_guarding_daemon(stage& s); // on an isolated node, before the reset
void isolate_guarded(stage& s);      // its stop is slow, and no fence device works
void move_guarded(stage& s);         // between healthy nodes
void move_guarded_from_dead_node(stage& s);
void isolate_migration_target(stage& s);
void shut_down_in_maintenance(stage& s);

} // namespace troupe::sim
