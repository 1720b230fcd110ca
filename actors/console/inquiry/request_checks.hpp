// What the daemon checks or expands before it logs a request. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "conf/conflicts/conflicts.hpp"

#include <string>
#include <vector>

namespace troupe::console {

// What speaks against a configuration that is to be applied. `troupe apply` has checked its file; the daemon does not
// rely on that, whoever sends it. What is wrong with the one in force as well is no reason: it was taken once, perhaps
// by an older program, and must be changed piece by piece.
inline constexpr std::size_t max_faults_told = 5;

// A line each; empty: nothing does. `present`: none at formation.
std::string new_faults(const config::cluster* present, const config::cluster& next,
                       const conf::agent_traits& traits = {});

// A secret cannot be removed while an agent needs it: fencing would fail, or a resource could not be stopped. For the
// same reason, an active resource cannot be changed to use a secret that is not set.
bool removes_a_secret(const command::attributes& change);

// Empty if the change may go ahead. A copy on a node that is not entitled to the secret can always be removed.
std::string secret_removal_refusal(const cluster::state& s, const command::attributes& change);

// Empty if the change may go ahead. A resource that is new or stopped may wait for its secret.
std::string unset_secret_refusal(const cluster::state& s, const command::config_set& change);

// `troupe cleanup` of a group: one command a member. The kernel knows failures of resources only, and what a cleanup
// means in the log cannot change without a new level; so the group is taken apart where the command is made.
// Never empty. What is no group stays as it is: the kernel judges it.
std::vector<command::cleanup> cleanup_orders(const cluster::state& s, const command::cleanup& asked);

} // namespace troupe::console
