// Finds a minimal set of premises under which a resource cannot run.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

#include <optional>
#include <variant>

namespace troupe::scheduler::repair {

struct keeps_running { // another resource that does not give way
  std::size_t resource = 0;
  quota least{};
};
using restriction = std::vector<literal>; // of the domain, for one reason
using premise = std::variant<keeps_running, restriction, source>;

// Positions in `premises`, in their order. Earlier premises are the first to be left out. Rules whose source is not
// among them always apply, and so does `domain`. `start` meets all premises.
// Unset: the resource can run under all of them, or the search has reached its limit. If it reaches the limit later,
// the result is a conflict but may not be minimal.
[[nodiscard]] std::optional<std::vector<std::size_t>> minimal_conflict(const problem& p, const grid& start,
                                                                       const grid& domain,
                                                                       const std::vector<premise>& premises,
                                                                       std::size_t resource, role_set roles);

} // namespace troupe::scheduler::repair
