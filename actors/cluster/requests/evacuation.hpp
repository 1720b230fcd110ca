// Whether a node is held for its evacuation (messages/command/evacuation.hpp).
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

inline bool awaits_evacuation(const state& s, const node_name& node) {
  const auto* found = s.find(evacuation_key{node});
  return found != nullptr && found->value.state <= command::evacuation_state::running;
}

} // namespace troupe::cluster
