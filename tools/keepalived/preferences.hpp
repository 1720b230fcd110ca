// Priorities and preemption as locations and stickiness.
#pragma once

#include "tools/keepalived/services.hpp"

namespace troupe::keepalived {

// Above any priority plus all weights. It is finite, so that `troupe move` still outweighs it.
inline constexpr score nopreempt_stickiness{100'000};

// One preference for each candidate, and a ban for all other nodes.
[[nodiscard]] std::vector<config::location> locations_of(const service& s, const std::string& name, notes& found);

// `weighted`: a track can change the order of the nodes.
[[nodiscard]] score stickiness_of(const service& s, bool weighted, notes& found);
[[nodiscard]] duration failback_delay_of(const service& s, bool weighted, notes& found);

} // namespace troupe::keepalived
