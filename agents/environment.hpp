// What every program that Troupe runs for the operator starts with: agents, init scripts, checks and alerts.
#pragma once

#include <map>
#include <string>

namespace troupe::agents {

using variable_map = std::map<std::string, std::string>;

// systemd's PATH for services, which is what agents have under other cluster managers.
inline constexpr const char* default_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

// `configured` is [environment] of node.toml. It may replace PATH. `commands`, the directory of the cluster commands,
// comes first in either case, so that an installed Pacemaker does not hide them.
inline variable_map base_environment(variable_map configured, const std::string& commands = {}) {
  auto& path = configured.try_emplace("PATH", default_path).first->second;
  if (!commands.empty()) path = commands + ":" + path;
  configured["LC_ALL"] = "C";
  return configured;
}

} // namespace troupe::agents
