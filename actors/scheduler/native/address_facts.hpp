// What leases and tracking results mean for the placement of addresses.
//
// - A node with an expired lease is not allowed. Nor is a start without the interface, or in most cases its carrier.
// - A failed condition without a weight is a drawback (avoidance.cpp). It outranks every score and forbids nothing, so
//   an address that fails everywhere still runs. It then stays with its holder, whatever the locations prefer.
// - An undecided result counts for the holder and against other nodes. So a changed track moves no healthy address,
//   and a service that fails everywhere at once does not send the address to the node that notices it last.
// - A negative weight counts for the nodes where the track holds, because a score below 0 would forbid a node.
#pragma once

#include "actors/scheduler/engine/facts.hpp"
#include "actors/scheduler/native/drawbacks.hpp"

#include <string>

namespace troupe::scheduler {

// Above the finite scores in common use, and below `troupe move`.
inline constexpr std::int32_t unfit_holder_score = score::limit / 10;

struct address_facts {
  struct subject {
    std::size_t resource = 0, node = 0; // positions in the configuration
    std::string reason{};
  };
  std::vector<subject> banned{};
  std::vector<std::pair<subject, drawback>> drawbacks{};
  std::vector<std::pair<subject, std::int32_t>> bonuses{}; // only for a node that is allowed without them
};

address_facts find_address_facts(const cluster::state& s, const situation& now, outlook how);

} // namespace troupe::scheduler
