#include "tools/troupe/reloadable.hpp"

#include "tools/troupe/agent_check.hpp"

#include <algorithm>

namespace troupe::cli {

namespace reloadable_detail {

// The request that follows reports any problem with the daemon.
template <class Answer>
std::optional<Answer> query(const talk_options& o, const console::request& question) {
  auto heard = ask(o, question);
  auto* answer = std::get_if<console::answer>(&heard);
  auto* expected = answer != nullptr ? std::get_if<Answer>(answer) : nullptr;
  return expected != nullptr ? std::optional(std::move(*expected)) : std::nullopt;
}

bool differs_only_in_parameters(config::resource before, const config::resource& after) {
  if (before.params == after.params || after.agent.standard != "ocf") return false;
  before.params = after.params;
  return config::is_same_service(before, after);
}

bool can_reload(const agents::metadata& agent, const config::parameters& before, const config::parameters& after) {
  config::parameters changed;
  std::ranges::set_symmetric_difference(before, after, std::inserter(changed, changed.end()));
  return agent.can("reload-agent") && std::ranges::all_of(changed, [&](const auto& parameter) {
           const auto* described = agent.find(parameter.first);
           return described != nullptr && described->reloadable;
         });
}

} // namespace reloadable_detail

std::vector<resource_name> reloadable_resources(const talk_options& o, const config::cluster& next) {
  using namespace reloadable_detail;
  auto active = query<console::config_answer>(o, console::ask_config{});
  if (!active) return {};
  const auto& old = active->configuration.resources;
  std::map<config::agent_ref, std::vector<std::pair<const config::resource*, const config::resource*>>> changes;
  for (const auto& r : next.resources) {
    auto before = std::ranges::lower_bound(old, r.name, {}, &config::resource::name);
    if (before != old.end() && before->name == r.name && differs_only_in_parameters(*before, r))
      changes[r.agent].emplace_back(&*before, &r);
  }
  if (changes.empty()) return {};
  auto status = query<console::node_status>(o, console::ask_status{});
  if (!status || !status->cluster || !has(status->cluster->level, feature::reload_agent)) return {};
  std::vector<resource_name> out;
  for (const auto& [agent, resources] : changes) {
    auto described = read_metadata(agent, status->agents);
    for (const auto& [before, after] : resources)
      if (described && can_reload(*described, before->params, after->params)) out.push_back(after->name);
  }
  return out;
}

} // namespace troupe::cli
