// Until its stop, an instance keeps the settings that a change has taken from it (feature::retired_settings). Agents
// check them before every action, and a stop that fails for their lack would fence a healthy node.
//
// If the resource was removed or has become another service, `holder::retired` has the settings from before that
// change. Otherwise the instance keeps running: it has the configured settings, and what it has lost of `clone`,
// `promotable` and `notify`.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// In `retired_settings::may`: the instance is not part of a clone.
inline constexpr allowance not_cloned{0, 0, 0, 0};

// The resource was removed, or the instance has to stop because of new parameters or a new agent.
bool is_replaced(const state& s, const resource_name& resource, const holder& h);

bool keeps_notifications(const holder& h);
bool keeps_notifications(const state& s, const resource_name& resource); // of any instance

namespace rules {

// Call this once the new configuration is installed. `before` has the version `replaced_version`.
void retire_settings(transaction& t, const configuration& before, log_index replaced_version);

// An instance that kept its notifications has ended. Forgets the pending ones if nobody is left to receive them.
void end_kept_notifications(transaction& t, const resource_name& resource);

} // namespace rules

} // namespace troupe::cluster
