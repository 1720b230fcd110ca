// The kernel's side of evacuation (messages/evacuation.hpp). Only a confirmed power-off begins one, and an agent can
// only take the next step. So a late write cannot hide that the node was fenced again.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/evacuation.hpp"

namespace troupe::cluster {

evacuation_state evacuation_of(const state& s, const node_name& node);
bool awaits_evacuation(const state& s, const node_name& node);

// The node's present boot was fenced by this method.
void request_evacuation(transaction& t, const node_name& node, config::proof_kind method);

// True for all other attributes. An operator may also abandon an evacuation.
bool is_valid_evacuation_step(const state& s, const command::attribute_item& item, bool by_operator);

} // namespace troupe::cluster
