// The findings that follow from the replicated state alone, as every node would report them. Pure.
#pragma once

#include "actors/console/inquiry/status_cache.hpp"

#include <vector>

namespace troupe::console {

// Every row and finding, without a forecast. `now` is cluster time.
[[nodiscard]] cluster_status whole_status(const cluster::state& s, stamp now, const own_knowledge& known = {});
[[nodiscard]] cluster_status whole_status(diagnosis::cluster_diagnosis& d, stamp now, status_cache& cache);

// Described, the worst problem first, each cause before its consequences, and without a limit on their number. The
// caller is taken to have quorum. `now` is cluster time.
[[nodiscard]] std::vector<finding> cluster_findings(const cluster::state& s, stamp now);

} // namespace troupe::console
