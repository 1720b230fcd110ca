// The agent output that the cluster state keeps with each failure, for `troupe why`.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

inline constexpr std::size_t max_failure_outputs = 256;

// `subject` is a resource, a group or a node. Newest first.
std::vector<output_line> failure_outputs(const cluster::state& s, const std::string& subject);

} // namespace troupe::console
