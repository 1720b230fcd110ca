// The agent `ocf:troupe:replicating`: the ordinary simulated agent, and the duties of `promotable.by-position`.
//
// Its primary requests all instances as the synchronous set, or itself alone. It knows the cluster only from the
// environment of each call, and acts at the end of the call, when that environment may be out of date.
#pragma once

#include "agents/processes.hpp"
#include "tools/sim/machines/power_grid.hpp"
#include "tools/sim/machines/replicated_database.hpp"

namespace troupe::sim {

inline constexpr std::string_view replicating_agent = "replicating"; // the agent's type

[[nodiscard]] bool calls_replicating_agent(const agents::command& call);

// `run` is what the ordinary agent would do. The first call for a resource creates its database.
void add_replication(program_run& run, kernel& k, database_map& databases, machine_index machine,
                     const std::string& resource, const agents::command& call);

} // namespace troupe::sim
