// What is left on a boot that is proved dead, because it did not accept that proof [K6], and what could still free it.
// The machine may never boot again, so there are two more ways: an operator has it fenced all the same, or he lets the
// resource accept his word, and gives that once more.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// By the definition that it was started with. An operator's word also by the present one: he has changed his mind.
bool accepts_proof(const state& s, const resource_name& resource, log_index defined_at, config::proof_kind kind);

// Something that is left on a dead boot of this node.
bool would_free_left_over(const state& s, const node_name& node, config::proof_kind kind);

// Its present boot is proved dead, and to switch it off would add nothing.
bool is_past_fencing(const state& s, const node_name& node);

} // namespace troupe::cluster
