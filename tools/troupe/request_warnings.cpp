#include "tools/troupe/request_warnings.hpp"

#include "agents/ocf/cluster_commands.hpp"
#include "conf/file.hpp"
#include "conf/validate/known_findings.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/queries.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/troupe/change_flags.hpp"

#include <algorithm>
#include <set>

namespace troupe::cli {

static std::vector<operations::explained_cause>& warnings_so_far() {
  static std::vector<operations::explained_cause> all;
  return all;
}

void report_warnings(const std::vector<operations::explained_cause>& warnings) {
  for (const auto& each : warnings) {
    if (std::ranges::count(warnings_so_far(), each) > 0) continue;
    warnings_so_far().push_back(each);
    fail("warning: " + each.text + ".");
  }
}

nlohmann::ordered_json reported_warnings() {
  auto out = nlohmann::ordered_json::array();
  for (const auto& each : warnings_so_far())
    out.push_back({{"kind", each.what.kind},
                   {"node", text_or_null(each.what.node.text)},
                   {"resource", text_or_null(each.what.resource.text)},
                   {"subjects", subjects_json(each.what)},
                   {"text", each.text}});
  return out;
}

// Without quorum there is no dry run, and the real request says why.
bool warn_before_confirmation(const talk_options& o, const console::change_request& change) {
  if (!asks_for_confirmation(o)) return false;
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  if (!status || status->unled) return false;
  const auto trial = try_changes(o, {change}, false);
  if (trial) report_warnings(trial->tried.front().warnings);
  return trial && !trial->tried.front().warnings.empty();
}

conf::diagnostics without_known_warnings(const conf::diagnostics& found, const config::cluster& active,
                                         const conf::more_checks& more) {
  if (!found.good() || found.warnings() == 0 || found.full(conf::severity::warning)) return found;
  const auto all = found.sorted();
  const auto has_rule = [](const conf::diagnostic& d) { return d.found.rule != conf::rule_id{}; };
  conf::known_findings validated(active);
  std::set<std::pair<conf::key_path, std::string>> checked; // these have no identity but their key and text
  if (more && !std::ranges::all_of(all, has_rule))
    for (const auto& f : more(active)) checked.emplace(f.key, f.what);
  conf::diagnostics out;
  for (const auto& d : all)
    if (!(has_rule(d) ? validated.take(d.found) : checked.contains({d.found.key, d.found.what})))
      out.add(d.at, d.found);
  return out;
}

config::cluster changed_sections(const config::cluster& active, config::cluster next) {
  std::map<resource_name, const config::resource*> before;
  for (const auto& r : active.resources) before.emplace(r.name, &r);
  std::erase_if(next.resources, [&](const auto& r) { return before.contains(r.name) && *before.at(r.name) == r; });
  std::erase_if(next.devices, [&](const auto& d) { return std::ranges::count(active.devices, d) > 0; });
  return next;
}

static bool uses_secret(const config::cluster& c, const std::string& name) {
  const auto uses = [&](const auto& section) {
    return std::ranges::count(config::secrets_in(section.params), name) > 0;
  };
  return std::ranges::any_of(c.resources, uses) || std::ranges::any_of(c.devices, uses) ||
         std::ranges::any_of(c.alerts, [&](const auto& a) { return config::secrets_in(a).contains(name); });
}

void warn_of_unset_secrets(const talk_options& o, const config::cluster& applied, std::uint64_t replaced) {
  auto has_secret = [](const auto& section) { return !config::secrets_in(section.params).empty(); };
  if (std::ranges::none_of(applied.resources, has_secret) && std::ranges::none_of(applied.devices, has_secret) &&
      std::ranges::all_of(applied.alerts, [](const auto& a) { return config::secrets_in(a).empty(); }))
    return;
  const auto heard = ask(o, console::ask_status{});
  const auto* status = std::get_if<console::node_status>(std::get_if<console::answer>(&heard));
  if (status == nullptr || !status->cluster) return; // the change was applied; only the warning is skipped
  for (const auto& f : status->cluster->findings) {
    if (!is_unset_secret(f.kind)) continue;
    const auto before = answer_to<console::config_answer>(o, console::ask_config{.version = log_index{replaced}});
    if (o.verbose || !before || uses_secret(changed_sections(before->configuration, applied), f.name))
      fail("warning: " + text_of(f));
  }
}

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
