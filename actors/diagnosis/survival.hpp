// How many nodes, and which sites, the cluster can lose. Each loss is planned with make_plan(), which runs the leader's
// fencing, placement and ordering code against the kernel's rules. A loss that was not planned is not promised. Pure.
#pragma once

#include "actors/supervisor/survival/known_faults.hpp"

namespace troupe::diagnosis {

// Limits on the work of one answer, in units of about one resource in one plan. The first covers each single loss of 32
// nodes with 1,000 resources. Simultaneous losses are planned only while the total stays below the second.
inline constexpr std::size_t max_single_loss_work = 100'000;
inline constexpr std::size_t max_multiple_loss_work = 10'000;

// `now` is cluster time.
console::survival survival_of(const cluster::state& s, const supervisor::known_faults& faults, const node_name& self,
                              stamp now);

} // namespace troupe::diagnosis
