// Takes back the room that the engine has made at the cost of a protected instance (protection.hpp). The engine places
// one resource after the other, and gives each its best node, whatever runs there.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler::repair {

enum class evictions : std::uint8_t {
  forbidden,
  also_for_outages, // also those for a resource that is down, for which the search may find a cheaper way
};

// Changes `proposed`. The instances that lose their node are left to the search. True: an eviction for a resource that
// is down remains.
bool take_back(evictions which, problem& p, const rule_index& index);

} // namespace troupe::scheduler::repair
