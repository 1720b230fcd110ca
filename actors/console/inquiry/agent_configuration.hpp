// The configuration as the agent of one instance sees it (actors/cluster/retired_settings.hpp). Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <memory>
#include <string>

namespace troupe::console {

// `instance` is the agent's OCF_RESOURCE_INSTANCE, and may be empty. The result is the active configuration, unless
// that instance on `node` has retired settings:
//   - If it was removed or replaced, the resources and constraints are those of the last version that had it.
//   - Otherwise its resource gets back what it has lost of `clone`, `promotable` and `notify`.
std::shared_ptr<const config::cluster> configuration_for_agent(const cluster::state& s, const std::string& instance,
                                                               const node_name& node);

} // namespace troupe::console
