// One round of place(): the engine proposes, and the parts that need it are repaired.
#pragma once

#include "actors/scheduler/engine/assignment.hpp"
#include "actors/scheduler/native/allowed_nodes.hpp"
#include "messages/command/command.hpp"

#include <map>
#include <set>

namespace troupe::scheduler {

struct proposal {
  facts known;
  assignment chosen;
  allowed_nodes allowed;
  repair::grid places; // what is unmanaged stays where it may be active
};
[[nodiscard]] proposal propose(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
                               const address_facts& addresses, const std::vector<placed_elsewhere>& elsewhere = {});

// Resources are positions in the configuration.
struct repair_report {
  struct change {
    std::vector<std::int32_t> scores;  // by node, without colocations
    std::vector<resource_name> gained; // the first of the resources that the repair of its part has helped
  };
  std::map<std::size_t, change> changed{};
  std::set<std::size_t> undecided{}; // down, and the search has reached its limit
  std::set<std::size_t> declined{};  // down, and it might run if other resources moved
};
// Changes `proposed.places`.
repair_report repair_proposal(const cluster::state& s, const situation& now, proposal& proposed);

// One for each resource, sorted.
[[nodiscard]] std::vector<command::assignment> assignments_of(const repair::grid& places, const config::cluster& c);

} // namespace troupe::scheduler
