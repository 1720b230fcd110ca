// What a new placement moves, for the leader's log: the nodes' own logs have the stops and starts that come of it.
// Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <string>
#include <vector>

namespace troupe::supervisor {

inline constexpr std::size_t max_moves_told = 20; // of one placement; then how many more

// "db moves from n1 to n2". What had no place before does not move.
std::vector<std::string> moves_of(const cluster::state& s, const std::vector<command::assignment>& news);

} // namespace troupe::supervisor
