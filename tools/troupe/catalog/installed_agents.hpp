// The resource and fence agents that are installed on this machine.
#pragma once

#include "agents/metadata.hpp"
#include "messages/console/console.hpp"

namespace troupe::cli::catalog {

struct installed_agent {
  std::string standard; // "ocf", "systemd", "lsb", "troupe" or "fence"
  std::string name;     // as in cluster.toml
  auto operator<=>(const installed_agent&) const = default;
};

std::vector<installed_agent> installed_agents(const console::agent_folders& folders); // sorted

// Accepts a full name, or a short one such as "IPaddr2" if only one agent has it. The error suggests similar names.
result<installed_agent> find_agent(const std::string& name, const console::agent_folders& folders);

// Units, init scripts and the built-in agent have no metadata, so theirs is made here.
result<agents::metadata> describe_agent(const installed_agent& agent, const console::agent_folders& folders);

} // namespace troupe::cli::catalog
