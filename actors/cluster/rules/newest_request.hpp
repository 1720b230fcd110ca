// An operator's newer request wins over an older one for the same resources.
//
// The request of a member overrides that of its group, whatever their age, so readers need not compare them. These
// rules end the older request instead.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Ends the operator's start, stop and move requests for other subjects that would defeat `request`.
void end_overruled_requests(transaction& t, const command::directive& request);

// A start request that the subject does not need, because its configuration and its group give it this role.
bool is_needless_start(const state& s, const command::directive& request);

// The subject exists, and no start or stop request applies to any of its resources.
bool follows_configured_target(const state& s, const std::string& subject);

} // namespace troupe::cluster::rules
