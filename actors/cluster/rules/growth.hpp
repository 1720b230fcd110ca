// Limits the size of the state, so that every node can store, send and read it.
//
// Only configuration changes and attributes can be refused, and only if they make the state larger. Reports, actions,
// fencing, directives and promotion scores keep the cluster running, and are always accepted.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// `t` holds the effects of `c`, and `before` is the size without them. If the result is a refusal, undo `t`.
refusal check_growth(transaction& t, const command::command& c, const state_bytes& before);

} // namespace troupe::cluster::rules
