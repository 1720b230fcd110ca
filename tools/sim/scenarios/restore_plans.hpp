// Plans in which an operator restores a disk snapshot or runs `troupe recover`. Each replaces the seed's own plan.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

inline constexpr std::chrono::seconds restore_boot_grace{20};

void plan_restored_snapshot(scenario& s, random_source& random); // the network returns within boot-grace
void plan_forked_snapshot(scenario& s, random_source& random);   // it returns later
void plan_recovery(scenario& s, random_source& random);

[[nodiscard]] bool rewrites_history(const scenario& s);

} // namespace troupe::sim
