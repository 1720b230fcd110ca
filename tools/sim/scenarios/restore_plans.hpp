// Plans in which an operator restores a disk snapshot, runs `troupe recover` or founds the cluster again. Each replaces
// the seed's own plan.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

inline constexpr std::chrono::seconds restore_boot_grace{20};

void plan_restored_snapshot(scenario& s, random_source& random); // the network returns within boot-grace
void plan_forked_snapshot(scenario& s, random_source& random);   // it returns later
void plan_recovery(scenario& s, random_source& random);

// Two nodes. The restored one boots first, and only the other one has an operator's change. An operator recovers it.
inline constexpr std::string_view kept_fork_draw = "kept-fork";
void plan_kept_fork(scenario& s, random_source& random);

// The first node founds the cluster alone, and is later restored to that time.
inline constexpr std::string_view early_snapshot_draw = "early-snapshot";
void plan_early_snapshot(scenario& s, random_source& random);

// The voters are wiped, and `troupe init` is tried while the last node still belongs to the old cluster. That node has
// no vote, and is nobody's seed.
inline constexpr std::string_view second_founding_draw = "second-founding";
void plan_second_founding(scenario& s, random_source& random);

// The last node is removed while it is offline, and starts again. It is still a seed of the others, which reboot.
inline constexpr std::string_view removed_seed_draw = "removed-seed";
void plan_removed_seed(scenario& s, random_source& random);

[[nodiscard]] bool rewrites_history(const scenario& s, const draws& drawn);

} // namespace troupe::sim
