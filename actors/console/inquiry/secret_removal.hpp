// A secret cannot be removed while an agent needs it: fencing would fail, or a resource could not be stopped. Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::console {

bool removes_a_secret(const command::attributes& change);

// Empty if the change may go ahead. A copy on a node that is not entitled to the secret can always be removed.
std::string secret_removal_refusal(const cluster::state& s, const command::attributes& change);

} // namespace troupe::console
