// The kernel takes the steps of a restart that began below level 10, because that restart has no operation.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

void advance_restarts(transaction& t); // after every command

} // namespace troupe::cluster::rules
