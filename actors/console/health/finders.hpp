// Derives findings from the lists of a status. The findings are not yet described or grouped. Pure.
#pragma once

#include "actors/console/health/status_rows.hpp"

namespace troupe::console {

using finding_list = std::vector<finding>;

void add_local_findings(const node_status& s, finding_list& out); // also without a cluster
void add_node_findings(const node_status& s, finding_list& out);
void add_site_findings(const node_status& s, finding_list& out);
void add_fencing_findings(const node_status& s, finding_list& out);

[[nodiscard]] finding_list policy_findings(config::fencing_policy policy, bool fails_over_by_lease);

} // namespace troupe::console
