#include "tools/troupe/catalog/installed_agents.hpp"

#include "agents/lsb/script.hpp"
#include "agents/systemd/operation.hpp"
#include "agents/text.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/file.hpp"
#include "conf/own_agent.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/run_briefly.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <unistd.h>

namespace troupe::cli::catalog {

namespace {

namespace fs = std::filesystem;

// systemd must kill a unit before its stop times out in the cluster, which would fence the node.

std::vector<fs::path> visible_entries(const fs::path& directory) {
  std::vector<fs::path> out;
  std::error_code unreadable;
  for (fs::directory_iterator at(directory, unreadable), end; at != end && !unreadable; at.increment(unreadable))
    if (!at->path().filename().string().starts_with('.')) out.push_back(at->path());
  return out;
}

bool is_program(const fs::path& path) {
  std::error_code unreadable;
  return fs::is_regular_file(path, unreadable) && ::access(path.c_str(), X_OK) == 0;
}

std::vector<std::string> programs_in(const fs::path& directory) {
  std::vector<std::string> out;
  for (const auto& path : visible_entries(directory))
    if (is_program(path)) out.push_back(path.filename().string());
  return out;
}

std::string unit_summary(const std::string& unit) {
  auto call = agents::systemd::show(unit);
  call.arguments = {agents::systemd::systemctl, "show", "--property=Description", "--value", "--", unit};
  return agents::headline(run_briefly(call, metadata_time).value_or(""));
}

std::string without_service_suffix(std::string unit) {
  constexpr std::string_view suffix = ".service";
  if (unit.ends_with(suffix)) unit.resize(unit.size() - suffix.size());
  return unit;
}

// `systemctl list-unit-files` would also compute the state of each unit, which takes seconds on a busy machine.
std::vector<std::string> unit_files() {
  static const std::set<std::string> types{".service", ".socket", ".mount", ".timer", ".path", ".target"};
  std::vector<std::string> out;
  for (const char* prefix : {"/etc", "/run", "/usr/local/lib", "/usr/lib", "/lib"})
    for (const auto& path : visible_entries(fs::path(prefix) / "systemd/system"))
      if (types.contains(path.extension())) out.push_back(without_service_suffix(path.filename().string()));
  return out;
}

agents::systemd::unit_state state_of_unit(const std::string& type) {
  auto call = agents::systemd::show(agents::systemd::unit_name(type));
  return agents::systemd::read_state(run_briefly(call, metadata_time).value_or(""));
}

bool has_unit(const std::string& type) {
  if (auto state = state_of_unit(type); !state.load.empty()) return state.load != "not-found";
  auto at = type.find('@');
  auto file = at == std::string::npos ? without_service_suffix(type) : type.substr(0, at + 1);
  return std::ranges::count(unit_files(), file) > 0;
}

bool is_installed(const config::agent_ref& agent, const console::agent_folders& folders) {
  if (agent == config::address_agent()) return true;
  if (agent.standard == "systemd") return has_unit(agent.type);
  if (agent.standard == agents::lsb::standard) return is_program(agents::lsb::path_of(agent.type));
  return agent.standard == "ocf" && std::ranges::any_of(folders.resource, [&](const auto& directory) {
           return is_program(fs::path(directory) / agent.provider / agent.type);
         });
}

std::string short_name(const std::string& name) {
  return name.substr(name.rfind(':') + 1);
}

// A name that was cut short is a more likely mistake than a misspelling of another name.
std::string closest_name(const std::string& written, const std::vector<std::string>& known) {
  constexpr std::size_t least_prefix = 3;
  std::string best;
  for (const auto& name : known) {
    const bool continues = name.starts_with(written) || name.starts_with("fence_" + written);
    if (continues && (best.empty() || name.size() < best.size())) best = name;
  }
  return best.empty() || written.size() < least_prefix ? conf::nearest(written, known) : best;
}

std::string listed(const std::vector<installed_agent>& all) {
  std::string out;
  for (const auto& agent : all) out += (out.empty() ? "'" : " or '") + agent.name + "'";
  return out;
}

std::string script_summary(const std::string& type) {
  constexpr std::string_view key = "# Short-Description:";
  std::istringstream lines(conf::read_start(agents::lsb::path_of(type), max_brief_output).value_or(""));
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(key)) return agents::headline(line.substr(key.size()));
  return {};
}

agents::metadata service_metadata(const config::agent_ref& agent) {
  agents::metadata out;
  out.name = agent.type;
  for (const char* action : {"start", "stop", "monitor"}) out.actions.emplace_back().name = action;
  if (agent.standard == agents::lsb::standard) {
    out.summary = script_summary(agent.type);
    return out;
  }
  out.summary = unit_summary(agents::systemd::unit_name(agent.type));
  return out;
}

agents::metadata address_metadata() {
  agents::metadata out;
  out.name = config::address_agent().type;
  out.summary = "A virtual IP that fails over without a fence device";
  out.description = "The daemon manages the address itself. `troupe address add` also sets up its checks.";
  out.parameters.resize(3);
  out.parameters[0].name = "ip";
  out.parameters[0].summary = "The IPv4 or IPv6 address and its prefix length, such as 10.0.0.200/24";
  out.parameters[0].required = out.parameters[0].unique = true;
  out.parameters[1].name = "interface";
  out.parameters[1].summary = "The network interface. By default, the one that has an address of the same network";
  out.parameters[2].name = "label";
  out.parameters[2].summary = "The label of an IPv4 address, such as eth0:1";
  for (const char* action : {"start", "stop", "monitor"}) out.actions.emplace_back().name = action;
  out.actions.back().interval = conf::address_monitor_interval;
  return out;
}

} // namespace

std::vector<installed_agent> installed_agents(const console::agent_folders& folders) {
  std::set<installed_agent> all{{"fence", std::string(conf::own_fence_agent)}};
  all.insert({config::address_agent().standard, conf::text_of(config::address_agent())});
  for (const auto& directory : folders.resource)
    for (const auto& provider : visible_entries(directory))
      for (const auto& type : programs_in(provider))
        all.insert({"ocf", "ocf:" + provider.filename().string() + ":" + type});
  for (const auto& directory : folders.fence)
    for (const auto& name : programs_in(directory))
      if (name.starts_with("fence_")) all.insert({"fence", name});
  for (const auto& script : programs_in(agents::lsb::path_of(""))) all.insert({"lsb", "lsb:" + script});
  for (const auto& unit : unit_files()) all.insert({"systemd", "systemd:" + unit});
  return {all.begin(), all.end()};
}

result<installed_agent> find_agent(const std::string& name, const console::agent_folders& folders) {
  if (auto full = conf::parse_agent(name); full && is_installed(*full, folders))
    return installed_agent{full->standard, name};
  auto all = installed_agents(folders);
  if (auto exact = std::ranges::find(all, name, &installed_agent::name); exact != all.end()) return *exact;
  std::vector<std::string> short_names;
  for (const auto& agent : all) short_names.push_back(short_name(agent.name));
  auto closest = std::ranges::count(short_names, name) > 0 ? name : closest_name(short_name(name), short_names);
  if (std::ranges::count(short_names, "fence_" + name) > 0 && closest != name) closest = "fence_" + name;
  std::erase_if(all, [&](const auto& agent) { return short_name(agent.name) != closest; });
  if (closest == name && all.size() == 1) return all.front();
  if (closest == name && !all.empty())
    return failure("the agent name '" + name + "' is ambiguous. Use " + listed(all) + ".");
  return failure("agent '" + name + "' is not installed on this machine. " +
                 (all.empty() ? "Run `troupe agent list` to see the agents." : "Did you mean " + listed(all) + "?"));
}

result<agents::metadata> describe_agent(const installed_agent& agent, const console::agent_folders& folders) {
  if (agent.standard == "fence") return read_metadata(agent.name, folders);
  auto full = conf::parse_agent(agent.name);
  if (!full) return std::unexpected(full.error());
  if (*full == config::address_agent()) return address_metadata();
  return agent.standard == "ocf" ? read_metadata(*full, folders) : service_metadata(*full);
}

} // namespace troupe::cli::catalog
