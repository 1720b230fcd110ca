// The actions of the primary.
#pragma once

#include "tools/postgresql/instance.hpp"

namespace troupe::postgresql {

void promote(instance& self);
void demote(instance& self);
// Prints the lags, and the request for other members.
void monitor_primary(instance& self);

} // namespace troupe::postgresql
