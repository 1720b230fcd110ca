// The findings that follow from the replicated state alone, as every node would report them. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

#include <vector>

namespace troupe::console {

struct state_analysis;

// Every row and finding, without a forecast. Its times are cluster time.
[[nodiscard]] cluster_status whole_status(const cluster::state& s, stamp now);
[[nodiscard]] cluster_status whole_status(const cluster::state& s, stamp now, const state_analysis& analysis);

// Described, the worst problem first, each cause before its consequences, and without a limit on their number. The
// caller is taken to have quorum. `now` is cluster time.
[[nodiscard]] std::vector<finding> cluster_findings(const cluster::state& s, stamp now);

} // namespace troupe::console
