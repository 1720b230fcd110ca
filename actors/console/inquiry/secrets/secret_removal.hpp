// A secret cannot be removed while an agent needs it: fencing would fail, or a resource could not be stopped. For the
// same reason, an active resource cannot be changed to use a secret that is not set. Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::console {

bool removes_a_secret(const command::attributes& change);

// Empty if the change may go ahead. A copy on a node that is not entitled to the secret can always be removed.
std::string secret_removal_refusal(const cluster::state& s, const command::attributes& change);

// Empty if the change may go ahead. A resource that is new or stopped may wait for its secret.
std::string unset_secret_refusal(const cluster::state& s, const command::config_set& change);

} // namespace troupe::console
