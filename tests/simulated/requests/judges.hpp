// The rules for one request. They compare the machines with a control: a copy of the cluster that got no request. The
// product's planner is not asked. Each returns its violations.
#pragma once

#include "tests/simulated/requests/sending.hpp"
#include "tests/simulated/requests/states.hpp"

namespace troupe::sim::request_matrix {

using violations = std::vector<std::string>;

// An accepted request stops no service permanently and powers off no node, unless it or a warning names them. A fence
// request that does not power its node off stops nothing there. A lagging replica is never promoted.
[[nodiscard]] violations unannounced_costs(const test_request& request, const reply& answer, const facts& control,
                                           const facts& observed);

// No operation patches, removes or shuts down the only node on which app works.
[[nodiscard]] violations lost_fallback(const cluster_state& state, const test_request& request, const facts& observed);

// A refused request changes nothing.
[[nodiscard]] violations changes_despite_refusal(const facts& control, const facts& observed);

// The dry run has the same refusal, or the same warnings.
[[nodiscard]] violations dry_run_differences(const cluster_state& state, const test_request& request,
                                             const replies& got);

} // namespace troupe::sim::request_matrix
