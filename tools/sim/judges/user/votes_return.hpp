// I7: a healthy node gets its vote back while a witness is down, and so does the second of two nodes.
// The other judges take the voters from the log, so they excuse a failover that is lost for lack of this vote.
#pragma once

#include "tools/sim/judges/user/user_judges.hpp"

namespace troupe::sim {

std::unique_ptr<observer> votes_return(const situation& w);

} // namespace troupe::sim
