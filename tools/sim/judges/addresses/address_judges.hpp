// The judges of troupe:address (docs/internals/safety-addresses.md). An address counts as running while it is served.
#pragma once

#include "tools/sim/observer.hpp"

namespace troupe::sim {

std::unique_ptr<observer> addresses_have_one_holder(const situation& w);
std::unique_ptr<observer> addresses_fail_over(const situation& w);
std::unique_ptr<observer> lost_holders_return(const situation& w);
std::unique_ptr<observer> addresses_have_no_gaps(const situation& w);
std::unique_ptr<observer> addresses_survive_maintenance(const situation& w);
std::unique_ptr<observer> addresses_resist_meddling(const situation& w);
std::unique_ptr<observer> addresses_are_announced(const situation& w);
std::unique_ptr<observer> addresses_follow_tracks(const situation& w);

} // namespace troupe::sim
