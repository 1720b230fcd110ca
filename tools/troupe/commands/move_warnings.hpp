// `troupe move` does what it is told. It only warns of what `troupe switchover` would refuse as dangerous.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Warns on standard error, and returns the exit status of `request`. It does not wait long for checks, because a move
// may be urgent.
int with_move_warnings(const talk_options& o, const console::node_status& s,
                       const std::vector<command::directive>& moves, const work& request);

} // namespace troupe::cli
