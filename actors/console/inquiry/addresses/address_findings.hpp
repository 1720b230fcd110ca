// Findings about the leases of addresses. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// A voter withdraws its lapse within a commit of hearing the holder again. A longer lapse shows a broken path.
inline constexpr std::chrono::seconds lasting_lapse{10};

// `now` is cluster time.
void add_address_findings(cluster_status& out, const cluster::state& s, stamp now);

// Only a confirmation by the operator, or the return of the node, would free resources that its lease does not cover.
[[nodiscard]] bool has_no_power_fencing(const cluster::state& s, const node_name& node);

} // namespace troupe::console
