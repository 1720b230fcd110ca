// Makes the engine's proposal legal, and improves it if a resource is down that could run. docs/reference/placement.md
// is the specification.
//
// 1. Instances that break a rule, or that have failed to start, are taken out. What remains can serve.
// 2. That placement is improved without the nodes on which starts have failed (goals.hpp).
// 3. Retries are added where they disturb nothing.
// 4. If a resource is still down and an old failure is in its way, steps 1 to 3 are repeated without that failure.
// Without a gain, the proposal stands as far as it is legal and moves nothing in vain (staying.hpp).
#pragma once

#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler::repair {

struct outcome {
  grid placement;                       // to be assigned
  grid serving;                         // the part of it that neither has failed nor waits for a resource that is down
  std::vector<std::size_t> gained{};    // resources that the proposal served less well
  std::vector<std::size_t> undecided{}; // resources that are down, and for which the search has reached its limit
};

[[nodiscard]] outcome repaired(const problem& p);

} // namespace troupe::scheduler::repair
