#include "tools/troupe/cluster_text.hpp"

#include "conf/check.hpp"
#include "conf/cluster/active_nodes.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "conf/host_names.hpp"
#include "conf/saved_text.hpp"
#include "conf/system_hosts.hpp"
#include "conf/validate/known_findings.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/command/command_pieces.hpp"
#include "tools/client/views/config_text.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/command.hpp"
#include "tools/troupe/container_check.hpp"
#include "tools/troupe/request_warnings.hpp"

#include <algorithm>
#include <cstdio>

namespace troupe::cli {

namespace cluster_text_detail {

// Lines and columns would refer to a text that the user has never seen.
std::string text_without_positions(const conf::diagnostics& found) {
  conf::diagnostics plain;
  for (auto& d : found.sorted()) plain.add({}, std::move(d.found));
  return plain.text("troupe");
}

// `daemon`: null if the text replaces no configuration.
cluster_file read_text(const std::string& path, const std::string& text, const conf::more_checks& more,
                       const file_options* daemon, const config::cluster* active_nodes = nullptr) {
  cluster_file out{path, {}, {}, base_version_of(text)};
  auto checked = daemon != nullptr ? check_replacement(*daemon, text, more, active_nodes)
                                   : conf::check_text(text, conf::file_kind::cluster, {}, more, active_nodes);
  check_size(checked.cluster, checked.found);
  if (!checked.found.good()) checked.cluster.reset();
  out.cluster = std::move(checked.cluster);
  out.found = std::move(checked.found);
  const auto shown = daemon != nullptr ? diagnostics_to_show(*daemon, out.found, more) : out.found;
  std::fputs((path == generated_text ? text_without_positions(shown) : shown.text(path)).c_str(), stderr);
  return out;
}

cluster_file read(const std::string& path, const conf::more_checks& more, const file_options* daemon, const config::cluster* active_nodes) {
  auto file = conf::read_text_file(path, conf::max_file);
  if (file) return read_text(path, file->text, more, daemon, active_nodes);
  cluster_file out{path, {}, {}};
  out.found.error({}, {}, file.error().text, "check the path and its permissions");
  fail(file.error().text);
  return out;
}

// What it has now; nothing where there is no cluster yet, or no answer.
std::optional<config::cluster> in_force(const talk_options& o) {
  auto known = answer_to<console::config_answer>(o, console::ask_config{});
  return known ? std::optional(std::move(known->configuration)) : std::nullopt;
}

// None: all warnings are shown.
std::optional<config::cluster> known_configuration(const file_options& o) {
  return o.changes_active && !shows_details(o) ? in_force(o) : std::nullopt;
}

} // namespace cluster_text_detail

using namespace cluster_text_detail;

conf::diagnostics diagnostics_to_show(const file_options& o, const conf::diagnostics& found,
                                      const conf::more_checks& more) {
  const auto active = found.warnings() > 0 ? known_configuration(o) : std::nullopt;
  return active ? without_known_warnings(found, *active, more) : found;
}

// Whatever is wrong with the daemon, the request that follows will say it.
console::agent_folders daemon_agent_folders(const talk_options& o) {
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  return status ? status->agents : console::agent_folders{};
}

conf::checked check_replacement(const talk_options& o, const std::string& text, const conf::more_checks& more,
                                const config::cluster* active_nodes) {
  auto checked = conf::check_text(text, conf::file_kind::cluster, {}, more, active_nodes);
  if (checked.found.good() || checked.found.full(conf::severity::error) || !checked.kind) return checked;
  auto active = in_force(o);
  if (!active) return checked;
  conf::known_findings stored(*active);
  conf::diagnostics as_warnings, repeated;
  for (auto d : checked.found.sorted()) {
    if (d.found.level == conf::severity::error && !stored.take(d.found)) return checked;
    d.found.level = conf::severity::warning;
    as_warnings.add(d.at, std::move(d.found));
  }
  auto root = conf::parse(text, repeated).value();
  conf::resolve_host_names(root, conf::resolve_host, repeated);
  if (active_nodes != nullptr) conf::add_active_nodes(root, *active_nodes);
  return {checked.kind, conf::read_cluster_tree(root, {}, repeated), std::move(as_warnings)};
}

std::vector<conf::finding> with_conflicts(std::vector<conf::finding> found, const talk_options& o,
                                          const config::cluster& c, const conf::agent_traits& traits) {
  if (conf::find_conflicts(c, traits).empty()) return found;
  auto active = in_force(o);
  for (auto& f : conf::findings_of(conf::find_conflicts(c, traits, active ? &*active : nullptr)))
    found.push_back(std::move(f));
  return found;
}

std::vector<conf::finding> with_containers(std::vector<conf::finding> found, const file_options& o,
                                           const config::cluster& c) {
  if (!involves_containers(c)) return found;
  const auto active = in_force(o);
  for (auto& f : check_containers(c, active ? &*active : nullptr)) found.push_back(std::move(f));
  if (o.no_agents) return found;
  for (auto& f : check_images(c, active ? &*active : nullptr, daemon_agent_folders(o))) found.push_back(std::move(f));
  return found;
}

nlohmann::ordered_json json_of(const conf::diagnostics& found) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& d : found.sorted())
    out.push_back({{"severity", conf::name_of(d.found.level)},
                   {"line", d.at.line},
                   {"column", d.at.column},
                   {"key", d.found.key.text()},
                   {"what", d.found.what},
                   {"fix", d.found.fix}});
  return out;
}

void check_size(const std::optional<config::cluster>& c, conf::diagnostics& found) {
  if (!c) return;
  command::command whole;
  whole.what = command::config_set{{}, *c};
  if (auto why = command::carriage_fault(command::encode(whole)); !why.empty())
    found.error({}, {}, "the configuration is too large: " + why,
                "keep long values in files that the agents read: params = { config = \"/etc/...\" }");
}

int refuse(const talk_options& o, const cluster_file& file) {
  auto why = file.path + " cannot be used; nothing was done";
  if (o.json) print(with_cause({{"error", why}, {"diagnostics", json_of(file.found)}}, because(refusal_kind::invalid_configuration)));
  return fail(why);
}

cluster_file read_cluster(const std::string& path, const config::cluster* active_nodes) {
  return read(path, {}, nullptr, active_nodes);
}

namespace cluster_text_detail {

// `read_it` reads with these checks.
template <class Read>
cluster_file compared_with_agents(const file_options& o, Read read_it) {
  std::optional<agent_check> first; // a second call is about the active configuration
  auto what = read_it([&](const config::cluster& c) {
    const auto present = o.no_agents || (c.devices.empty() && !o.changes_active) ? std::nullopt : in_force(o);
    auto checked = o.no_agents ? agent_check{}
                               : check_agents_quickly(c, daemon_agent_folders(o), present ? &*present : nullptr);
    if (!first) first = checked;
    return with_conflicts(with_containers(checked.found, o, c), o, c, checked.traits);
  });
  auto asked = first.value_or(agent_check{});
  if (const auto active = what.cluster && !asked.not_checked.empty() ? known_configuration(o) : std::nullopt)
    asked.not_checked = check_agents(changed_sections(*active, *what.cluster), daemon_agent_folders(o)).not_checked;
  for (auto& why : asked.not_checked)
    std::fprintf(stderr, "troupe: parameters not checked: %s\n", why.c_str());
  bool refused =
      std::any_of(asked.found.begin(), asked.found.end(), [](auto& f) { return f.level == conf::severity::error; });
  if (!what.cluster && refused) std::fputs("troupe: add --no-agents to skip the checks against agent metadata\n", stderr);
  return what;
}

} // namespace cluster_text_detail

cluster_file read_to_run(const file_options& o) {
  const auto active = o.keep_nodes ? in_force(o) : std::nullopt;
  return compared_with_agents(o, [&](const conf::more_checks& more) { return read(o.file, more, &o, active ? &*active : nullptr); });
}

cluster_file read_text_to_run(const file_options& o, const std::string& name, const std::string& text) {
  return compared_with_agents(o, [&](const conf::more_checks& more) { return read_text(name, text, more, &o); });
}

void add_keep_nodes(CLI::App& sub, file_options& o) {
  sub.add_flag("--keep-nodes", o.keep_nodes, "Keep the nodes, and the keys from `troupe join`, that the file omits");
}

void add_no_agents(CLI::App& sub, file_options& o) {
  sub.add_flag("--no-agents", o.no_agents, "Do not check parameters against the installed agents");
}

} // namespace troupe::cli
