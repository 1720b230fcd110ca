// Failovers as guessed from the history, for clusters without feature::outages. An action belongs to a failover if its
// causes lead back to the loss of the node, or to the expiry of its address lease. `rehearse` also takes the duration
// of fencing from here. Pure.
#pragma once

#include "messages/console/failovers.hpp"

#include <deque>

namespace troupe::console {

inline constexpr std::size_t max_failovers = 8; // that are told; the newest
inline constexpr std::size_t max_steps = 40;    // of one
inline constexpr std::size_t fencing_step = 1;  // its index; the first step is the time without a response

std::vector<failover> failovers_of(const std::deque<event>& events); // oldest first; the newest failover first

failover_summary summary_of(const failover& f);
// The newest one that started a resource or, without one, the newest in which a device fenced the node.
std::optional<failover_summary> last_failover(const std::deque<event>& events);
// The newest events, as far back as failovers_of() reads.
std::vector<event> events_of_failovers(const std::deque<event>& events);

} // namespace troupe::console
