// Brings the records of an old snapshot into the form that the kernel expects.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::migrate {

// Does what raising a state from `from_level` (5 to 11) to level 12 did, except that the charter keeps its level.
// Call it once, before the kernel applies a command: it recognizes the standby of a site by the versions of records.
void convert_records(cluster::transaction& t, std::uint32_t from_level);

} // namespace troupe::migrate
