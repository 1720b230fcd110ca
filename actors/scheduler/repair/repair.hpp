// Makes the engine's proposal legal, and improves it if a resource is down that could run. docs/reference/placement.md
// is the specification.
//
// 0. Protected instances get back the nodes that the proposal gives to other resources (evictions.hpp).
// 1. Instances that break a rule, or that have failed to start, are taken out. What remains can serve.
// 2. That placement is improved without the nodes on which starts have failed (goals.hpp).
// 3. Retries are added where they disturb nothing.
// 4. If a resource is still down and an old failure is in its way, steps 1 to 3 are repeated without that failure.
// 5. If the proposal has made room for a resource that is down, all is repeated without that, to disturb less.
// Without a gain, the proposal stands as far as it is legal and moves nothing in vain (staying.hpp).
#pragma once

#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler::repair {

struct outcome {
  grid placement;                       // to be assigned
  grid serving;                         // the part of it that neither has failed nor waits for a resource that is down
  std::vector<std::size_t> gained{};    // resources that the proposal served less well
  std::vector<std::size_t> undecided{}; // resources that are down, and for which the search has reached its limit
  std::vector<std::size_t> declined{};  // resources that are down, and that might run if others moved (offer.hpp)
};

[[nodiscard]] outcome repaired(problem p);

} // namespace troupe::scheduler::repair
