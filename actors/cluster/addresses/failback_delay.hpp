// The key `failback-delay`: a healthy address stays on its holder until the track results have been steady for that
// long, there and on the better node. A node's results begin when it joins.
#pragma once

#include "actors/cluster/state.hpp"

#include <optional>

namespace troupe::cluster {

[[nodiscard]] bool awaits_failback(const state& s, const config::resource& address, const node_name& holder,
                                   const node_name& candidate);

// When the placement may next change although no record does: a failback delay or the pause of a failure ends.
[[nodiscard]] std::optional<stamp> next_pause_end(const state& s);

} // namespace troupe::cluster
