// The order in which the ways to fence one target are tried. The leader ranks the routes of all executors. A half of
// the voters has no leader, and each of its nodes ranks its own routes.
#pragma once

#include "actors/cluster/state.hpp"

#include <optional>
#include <set>
#include <span>

namespace troupe::fencing {

struct route {
  std::uint32_t level = 0;
  node_name executor{};
  auto operator<=>(const route&) const = default;
};

struct route_option {
  route way{};
  bool doubtful_executor = false; // it is silent, needs fencing itself, or was lost during the last attempt
  bool known_to_fail = false;
  bool busy = false;      // the executor is calling a device of the level for another target
  bool has_proof = false; // the executor has fenced the target in an even split, and only has to record that
  bool last_resort = false;
};

// The executor has reported a fault of a device of the level, or a plug of the level is distrusted.
bool is_known_to_fail(const cluster::state& s, const route& way, const node_name& target);

// The best route that is not among `tried`, or nothing if a round is complete. In order of importance: a sound
// executor, one that has a proof, no known fault, the present caller of a level that has failed, a level that has
// failed less often in this round, a lower level, an idle executor. Ties go to the earlier option.
// A last resort waits until each lower level has been tried from the equally good executors (last_resort.hpp).
std::optional<route> next_route(std::span<const route_option> options, const std::set<route>& tried);

} // namespace troupe::fencing
