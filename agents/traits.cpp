#include "agents/traits.hpp"

namespace troupe::agents {

// OCF 1.0 marks single parameters. OCF 1.1 names groups, of which only the combination must be unique.
void add_traits(conf::agent_traits& to, const config::agent_ref& agent, const metadata& described) {
  std::vector<conf::agent_traits::parameter_set> sets;
  std::map<std::string, conf::agent_traits::parameter_set> groups;
  for (const auto& p : described.parameters) {
    if (p.reloadable && described.can("reload-agent")) to.reloadable[agent].insert(p.name);
    if (!p.unique_group.empty())
      groups[p.unique_group].push_back(p.name);
    else if (p.unique && p.type != value_type::boolean)
      sets.push_back({p.name});
  }
  if (!described.extends.empty() && described.can("reload-agent")) to.extends[agent] = described.extends;
  for (auto& [name, members] : groups) sets.push_back(std::move(members));
  if (!sets.empty()) to.unique[agent] = std::move(sets);
}

// The fence-agents library offers `port_as_ip` to exactly those agents that have no plugs.
void add_traits(conf::agent_traits& to, const std::string& fence_agent, const metadata& described) {
  if (described.find("port_as_ip") != nullptr) to.bmc_agents.insert(fence_agent);
}

} // namespace troupe::agents
