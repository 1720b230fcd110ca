// Judges that object as soon as a rule is broken, without waiting for the second fault that would make it harmful.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

class world;

std::unique_ptr<observer> refusals_change_nothing();
std::unique_ptr<observer> typing_mistakes_are_refused();
std::unique_ptr<observer> failures_expire_with_parameters();
std::unique_ptr<observer> majority_has_written(const situation& w);
std::unique_ptr<observer> failed_syncs_are_noticed(const situation& w);
std::unique_ptr<observer> disks_have_one_user(const situation& w);
std::unique_ptr<observer> running_services_are_adopted(const situation& w);
std::unique_ptr<observer> cold_start_keeps_order(const situation& w);
std::unique_ptr<observer> clones_grow_at_once(const situation& w);
std::unique_ptr<observer> leases_are_backed(world& w); // reads the watchdog devices, so run_seed() adds it

} // namespace troupe::sim
