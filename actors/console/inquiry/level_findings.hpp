// What `status` says about the automatic raise of the level (actors/supervisor/upgrade/level_raise.hpp). Pure.
#pragma once

#include "actors/supervisor/upgrade/level_raise.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

// The costly part. It is made before the day is over too, so that it can be kept for as long as the state is the same.
[[nodiscard]] supervisor::raise_plan plan_of_pending_raise(const cluster::state& s, stamp now);

void add_level_findings(std::vector<finding>& out, const cluster::state& s, stamp now,
                        const supervisor::raise_plan& plan);

} // namespace troupe::console
