// Counts the failures during a wait (see failure_tally). Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

// `begins`: the wait begins now, so the present failures are older than it.
[[nodiscard]] failure_tally updated_tally(const failure_tally& earlier, const cluster_status& c, bool begins);

} // namespace troupe::console
