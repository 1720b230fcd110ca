// A configuration against the agents of this machine: each agent that it names says what its parameters are and what it
// can do, and that is compared. An agent that is not here, or does not answer in time, is named and left out: the
// machine where a file is checked need not be one where it runs. If one is here whose name is almost the same, that is
// a warning.
//
// A fence agent that switches no power is refused: it would prove deaths of machines that live. One that the
// configuration in force has already costs a warning, so that everything else can still be changed; the nodes know that
// it proves nothing.
#pragma once

#include "agents/fence/proof.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "messages/config/config.hpp"
#include "messages/console/console.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

inline constexpr duration metadata_time = std::chrono::seconds{5}; // of one agent

struct agent_check {
  std::vector<conf::finding> found;
  std::vector<std::string> checked;     // agents, by name
  std::vector<std::string> not_checked; // with the reason: "ocf:heartbeat:galera: ..."
  conf::agent_traits traits;
};
// `folders`: as node.toml's resource-agents and fence-agents say; empty: the usual places. `in_force`: what `c` is to
// replace; nullptr: nothing, or it is not known.
agent_check check_agents(const config::cluster& c, const console::agent_folders& folders,
                         const config::cluster* in_force = nullptr);

// The same with metadata_cache.hpp for the agents that no changed section has. Cached metadata never causes an error,
// because all agents are then asked again.
agent_check check_agents_quickly(const config::cluster& c, const console::agent_folders& folders,
                                 const config::cluster* in_force);

result<agents::metadata> read_metadata(const config::agent_ref& agent, const console::agent_folders& folders);

result<agents::metadata> read_metadata(const std::string& fence_agent, const console::agent_folders& folders);

// Why this fence agent proves no death, by what it says of itself if it is installed here; empty: it does.
agents::fence::proof_ability no_proof_of(const std::string& fence_agent);

} // namespace troupe::cli
