#include "tools/troupe/compat/level_9/reloadable.hpp"

#include "agents/traits.hpp"
#include "conf/cluster/reloads.hpp"
#include "tools/troupe/agent_check.hpp"

namespace troupe::cli {

// The request that follows reports any problem with the daemon.
std::vector<resource_name> reloadable_resources(const talk_options& o, const config::cluster& next) {
  const auto active = answer_to<console::config_answer>(o, console::ask_config{});
  if (!active) return {};
  const auto candidates = conf::agents_that_may_reload(active->configuration, next);
  if (candidates.empty()) return {};
  const auto status = answer_to<console::node_status>(o, console::ask_status{});
  if (!status || !is_up_to_level_9(*status) || !status->cluster || !has(status->cluster->level, feature::reload_agent))
    return {};
  conf::agent_traits traits;
  for (const auto& agent : candidates)
    if (const auto described = read_metadata(agent, status->agents)) agents::add_traits(traits, agent, *described);
  return conf::reloadable_resources(active->configuration, next, traits);
}

} // namespace troupe::cli
