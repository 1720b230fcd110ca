// Judges a status. The daemon does so before it cuts the lists. Pure.
//
// A fact that is in the lists becomes a finding in one of the finders (finders.hpp). A fact that needs the state, or an
// actor of the daemon, is added to the status with add().
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

[[nodiscard]] health_report assess_health(const node_status& s); // not limited in size
[[nodiscard]] std::string why_no_cluster(const node_status& s);  // for a status without a cluster
[[nodiscard]] bool has_only_notices(const std::vector<problem>& all);
[[nodiscard]] std::vector<finding> flattened(std::vector<problem> all); // each cause, then its consequences

} // namespace troupe::console
