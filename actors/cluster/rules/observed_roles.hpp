// While the cluster leaves a promotable resource alone, an operator may change its roles by hand. Monitors record them,
// so that the cluster continues from these roles afterwards.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// True if the monitor has found a healthy instance in the other role, and that role is now recorded.
bool observe_role(transaction& t, const holder_key& key, const command::monitored& result);

// If too many instances count as promoted, those that a monitor has found stopped or demoted no longer do.
void drop_replaced_primaries(transaction& t, const resource_name& resource);

// A replica that may have been promoted by hand since its last monitor. It is probed when the cluster resumes control,
// and no promotion begins before the result.
bool may_be_unseen_primary(const state& s, const holder_key& key, const holder& h);

} // namespace troupe::cluster::rules
