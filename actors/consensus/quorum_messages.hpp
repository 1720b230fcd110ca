// How other actors learn from the replica that this node has lost or gained quorum.
#pragma once

#include "actors/consensus/quorum_watch.hpp"
#include "actors/env/caf.hpp"

namespace troupe::consensus {

// `who` gets each quorum_change, and the present loss at once. It replaces the previous watcher.
struct watch_quorum {
  caf::actor who;
};

} // namespace troupe::consensus
