// The one definition of "settled". The daemon applies it to its whole state, before it cuts the lists of a status.
// Pure.
//
// A status alone cannot tell: just after a request, every resource is still where it was last assigned. The plan runs
// the scheduler on the same state, so it has steps for as long as anything remains to be done.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"
#include "messages/config/config.hpp"
#include "messages/console/console.hpp"

#include <set>

namespace troupe::console {

inline constexpr std::size_t max_baseline_rows = 32'768; // of each list; later ones count as new

// `plan` is not newer than `status`. Without `configuration`, any resource may depend on one that the change stops.
// `status.tally` is up to date, if it is set. `found` names the obstacles of requests.
[[nodiscard]] settle_answer assess_goal(const settle_question& asked, const plan_answer& plan,
                                        const node_status& status, const config::cluster* configuration = nullptr,
                                        const diagnosis::cluster_diagnosis* found = nullptr);

[[nodiscard]] settle_baseline baseline_of(const settle_question& asked, const cluster_status& c);

// Whether a request has had its effect, if no action is pending for its resources. A cluster can be idle without that:
// in maintenance, or when a constraint or a later request overrules it.
settle_verdict assess_request(const cluster_status& c, const diagnosis::cluster_diagnosis* found,
                              const command::directive& asked);

// `begins`: the wait begins now, so the present failures are older than it.
[[nodiscard]] failure_tally updated_tally(const failure_tally& earlier, const cluster_status& c, bool begins);

// The resources that can go down because others are stopped or demoted, including `stopped`. The configuration does not
// say which resource sets an attribute or satisfies a track, so a resource with such a condition counts as a dependent
// of every other one. Any resource may depend on a guest. An order with alternatives does not count while enough of
// them are `running`.
[[nodiscard]] std::set<resource_name> possible_dependents(const config::cluster& c,
                                                          const std::set<resource_name>& stopped,
                                                          const std::set<resource_name>& running = {});

} // namespace troupe::console
