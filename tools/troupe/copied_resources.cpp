#include "tools/troupe/copied_resources.hpp"

#include "agents/ocf/cluster_commands.hpp"
#include "conf/file.hpp"

namespace troupe::cli {

static bool ignores_resource_name(const config::agent_ref& agent, const agents::ocf::installation& where) {
  auto program = agents::ocf::find(where, agent);
  if (!program) return false;
  const auto text = conf::read_start(*program, agents::ocf::max_agent_file);
  return text && text->size() < agents::ocf::max_agent_file && text->find("OCF_RESOURCE_INSTANCE") == std::string::npos;
}

std::vector<conf::finding> find_copied_resources(const config::cluster& c, const conf::agent_traits& traits,
                                                 const agents::ocf::installation& where) {
  std::vector<conf::finding> out;
  std::map<std::pair<config::agent_ref, config::parameters>, resource_name> originals;
  std::map<config::agent_ref, bool> ignores_name;
  for (const auto& r : c.resources) {
    if (r.agent.standard != "ocf" || r.params.empty() || r.numbered || !r.shared.empty()) continue;
    auto [original, fresh] = originals.emplace(std::pair(r.agent, r.params), r.name);
    if (fresh || conf::has_identifying_parameters(r.agent, traits)) continue;
    if (!ignores_name.contains(r.agent)) ignores_name[r.agent] = ignores_resource_name(r.agent, where);
    if (ignores_name[r.agent])
      out.push_back({conf::severity::warning,
                     {"resource", r.name.text, "params"},
                     "resource '" + original->second.text + "' has the same agent and parameters",
                     "check that the two do not manage the same thing. If this is intended, set shared = [\"" +
                         r.params.begin()->first + "\"]"});
  }
  return out;
}

} // namespace troupe::cli
