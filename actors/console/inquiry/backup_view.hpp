// The part of the state that `troupe backup` saves.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

backup_data backup_of(const cluster::state& s);

} // namespace troupe::console
