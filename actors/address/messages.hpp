// What the root passes between the keeper of addresses, the tracker and the hooks. Each message is sent when it
// changes, and the root repeats the newest one to an actor that it has restarted.
#pragma once

#include "actors/address/local_status.hpp"
#include "actors/env/caf.hpp"

namespace troupe::address {

struct begin_leaving {}; // to the keeper, through the executor: a shutdown has begun
struct stand_down {};    // to the keeper, through the executor: the daemon is about to end

} // namespace troupe::address
