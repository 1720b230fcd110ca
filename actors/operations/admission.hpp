// Whether an operation may take a node offline. Pure.
//
// Ask before the operation reserves the node, and again before each step that cannot be undone. Copy `relies_on` into
// that step, so that the kernel refuses it if another voter has begun to leave in between.
#pragma once

#include "actors/operations/core.hpp"

namespace troupe::operations {

// It also has an obstacle if another operation has reserved the node itself.
inline cluster::vote_check admit(const context& c, const node_name& going) {
  if (auto conflict = cluster::reservation_conflict(c.state, c.operation.id, {.nodes = {going}})) return {conflict};
  return cluster::can_spare(c.state, going, c.seen.faults, c.operation.id);
}

} // namespace troupe::operations
