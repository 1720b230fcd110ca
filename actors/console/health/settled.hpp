// The one definition of "settled". The daemon applies it to its whole state, before it cuts the lists of a status.
// Pure.
//
// A status alone cannot tell: just after a request, every resource is still where it was last assigned. The plan runs
// the scheduler on the same state, so it has steps for as long as anything remains to be done.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"

namespace troupe::console {

inline constexpr std::size_t max_baseline_rows = 32'768; // of each list; later ones count as new

// `plan` is not newer than `status`. Without `configuration`, any resource may depend on one that the change stops.
// `status.tally` is up to date, if it is set. `found` names the obstacles of requests.
[[nodiscard]] settle_answer assess_goal(const settle_question& asked, const plan_answer& plan,
                                        const node_status& status, const config::cluster* configuration = nullptr,
                                        const diagnosis::cluster_diagnosis* found = nullptr);

// It has a leader, has joined, and has applied all entries that it knows of.
[[nodiscard]] settle_verdict assess_quorum(const node_status& s);

[[nodiscard]] settle_baseline baseline_of(const settle_question& asked, const cluster_status& c);

} // namespace troupe::console
