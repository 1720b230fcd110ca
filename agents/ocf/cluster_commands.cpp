#include "agents/ocf/cluster_commands.hpp"

#include "conf/file.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>
#include <string_view>

namespace troupe::agents::ocf {

namespace commands_detail {

// The last one is a function of resource-agents that calls the first.
constexpr std::array<std::string_view, 7> needed{"crm_attribute", "crm_master",    "crm_node",           "crm_mon",
                                                 "cibadmin",      "attrd_updater", "ocf_promotion_score"};

constexpr std::string_view no_utilization = "agents cannot set utilization: set capacity and uses in cluster.toml";

struct unmet {
  std::string_view command, sign; // both in one line
  unmet_call told;
  bool works_if_linked = false; // by troupe-pacemaker-commands
};
constexpr std::array unmet_here{
    unmet{"crm_attribute", " -z ", {"crm_attribute -z", no_utilization}},
    unmet{"crm_resource", " -z ", {"crm_resource -z", no_utilization}},
    unmet{"crm_resource", " --utilization ", {"crm_resource --utilization", no_utilization}},
    unmet{"crm_resource", " --fail ", {"crm_resource --fail", "failures are detected only by the monitor"}},
    unmet{"stonith_admin", " -H ", {"stonith_admin -H", "for DLM, use the agent ocf:troupe:dlm"}},
    unmet{"=/usr/sbin/attrd_updater",
          "",
          {"/usr/sbin/attrd_updater", "install troupe-pacemaker-commands on every node"},
          true}};

// Calls use(line) for each line that is no comment, until it answers true; false: it never did.
template <class Use>
bool any_line(const std::vector<std::string>& programs, Use use) {
  for (const auto& program : programs) {
    const auto text = conf::read_start(program, max_agent_file);
    if (!text) continue;
    std::istringstream lines(*text);
    for (std::string line; std::getline(lines, line);) {
      auto begins = line.find_first_not_of(" \t");
      if (begins != std::string::npos && line[begins] != '#' && use(std::string_view(line))) return true;
    }
    break;
  }
  return false;
}

} // namespace commands_detail

bool has_commands(const std::string& folder) {
  std::error_code wrong;
  return !folder.empty() && std::filesystem::exists(std::filesystem::path(folder) / "crm_attribute", wrong);
}

std::string commands_beside_us() {
  std::error_code wrong;
  auto here = std::filesystem::read_symlink("/proc/self/exe", wrong).parent_path();
  for (const auto& folder : {here / "agent-commands", here.parent_path() / "libexec" / "troupe"})
    if (!wrong && has_commands(folder)) return folder;
  return {};
}

std::string command_called_by(const std::vector<std::string>& programs) {
  std::string found;
  commands_detail::any_line(programs, [&](std::string_view line) {
    for (auto name : commands_detail::needed)
      if (line.find(name) != std::string_view::npos) return found = name, true;
    return false;
  });
  return found;
}

std::vector<unmet_call> unmet_calls_of(const std::vector<std::string>& programs, const std::string& sbin) {
  std::error_code no_link;
  bool linked = std::filesystem::read_symlink(sbin + "/attrd_updater", no_link).filename() == "pacemaker-command";
  std::vector<unmet_call> found;
  commands_detail::any_line(programs, [&](std::string_view line) {
    for (const auto& u : commands_detail::unmet_here) {
      bool calls = line.find(u.command) != std::string_view::npos && line.find(u.sign) != std::string_view::npos;
      bool known = std::any_of(found.begin(), found.end(), [&](const auto& f) { return f.call == u.told.call; });
      if (calls && !known && !(linked && u.works_if_linked)) found.push_back(u.told);
    }
    return false;
  });
  return found;
}

bool reports_health(const std::vector<std::string>& programs) {
  return commands_detail::any_line(programs, [](std::string_view line) { return line.find("#health") != line.npos; });
}

} // namespace troupe::agents::ocf
