// The actions of a replica.
#pragma once

#include "tools/postgresql/instance.hpp"

namespace troupe::postgresql {

void print_position(instance& self);
// Follows the recorded primary, or begins the rebuild that this needs.
void monitor_replica(instance& self);

} // namespace troupe::postgresql
