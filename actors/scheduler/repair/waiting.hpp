// Decides which instances stay assigned while an order keeps them from starting.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler::repair {

// A resource that is ordered after a clone waits for all its assigned instances. So a clone that serves loses those
// that wait for a failed start of another resource. A resource that is down does not start beside a failed instance of
// a clone that serves elsewhere.
[[nodiscard]] grid without_stuck_instances(const problem& p, const rule_index& index, const grid& placement,
                                           const grid& serving);

// A resource that an order keeps down, or unpromoted, stays assigned as proposed if that takes nothing from another
// one. It then keeps its node, and `status` shows what it waits for.
[[nodiscard]] grid with_waiting_resources(const problem& p, const rule_index& index, const grid& placement);

} // namespace troupe::scheduler::repair
