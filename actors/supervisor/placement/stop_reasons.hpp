// Why the planner takes a healthy instance down. The reason goes into the log with the placement and with the stop, and
// becomes the cause of the outage (docs/reference/outages.md). It is read at the moment of the decision, because the
// fault or request may be gone by the time of the stop. Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

// Sets `why` for the assignments that take a place or a promotion from an instance. The previous placement saw the log
// up to the entry `placed_at`, so only what has changed since can have changed its result.
void explain_moves(const cluster::state& s, std::vector<command::assignment>& items, log_index placed_at);

// Of a stop or a demotion that is due.
[[nodiscard]] std::optional<outages::cause> reason_of_stop(const cluster::state& s, const command::cell& at);

} // namespace troupe::supervisor
