// `troupe promote --lose-data` for a resource that is promoted by score.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// The replica lags, or a failed notification holds up all promotions.
bool is_held_back(const state& s, const command::loss_accepted& c);

// Lifts both, and gives the replica the highest score.
void accept_loss_by_score(transaction& t, const command::loss_accepted& c);

} // namespace troupe::cluster::rules
