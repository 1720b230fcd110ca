#include "tools/troupe/managed_caller.hpp"

#include "agents/systemd/unit.hpp"
#include "tools/run_command/supervisor.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <string>
#include <unistd.h>

namespace troupe::cli {

namespace managed_caller {

constexpr int max_ancestors = 64;

// These reach a service or a background job that has left its parent.
bool has_variable_of_cluster() {
  constexpr std::array names{"OCF_RESOURCE_INSTANCE", "CRM_alert_kind", "TROUPE_PREVIOUS_STATE"};
  return std::ranges::any_of(names, [](const char* name) { return std::getenv(name) != nullptr; });
}

std::string status_field(const std::string& pid, const std::string& name) {
  std::ifstream status("/proc/" + pid + "/status");
  for (std::string line; std::getline(status, line);)
    if (line.starts_with(name + ":\t")) return line.substr(name.size() + 2);
  return {};
}

// This also holds after su or sudo have cleared the environment.
bool descends_from_cluster() {
  auto pid = status_field("self", "PPid");
  for (int i = 0; i < max_ancestors && !pid.empty(); ++i, pid = status_field(pid, "PPid"))
    if (const auto name = status_field(pid, "Name"); name == "trouped" || name == run_command::supervisor_name)
      return true;
  return false;
}

bool has_drop_in(const std::string& unit) {
  namespace systemd = agents::systemd;
  constexpr std::array files{systemd::drop_in_name, systemd::gate_drop_in_name, systemd::order_drop_in_name};
  return std::ranges::any_of(files, [&](const char* file) {
    return ::access(("/run/systemd/system/" + unit + ".d/" + file).c_str(), F_OK) == 0;
  });
}

// The path of a cgroup has the name of its unit.
bool is_in_unit_of_cluster() {
  std::ifstream cgroups("/proc/self/cgroup");
  for (std::string part; std::getline(cgroups, part, '/');)
    if (has_drop_in(part.substr(0, part.find('\n')))) return true;
  return false;
}

// The cluster waits for no job of a timer, and its stop ends the job. SERVICE_RESULT is set only in stop commands.
bool is_job_of_timer() {
  const char* trigger = std::getenv("TRIGGER_UNIT");
  return trigger != nullptr && std::string_view(trigger).ends_with(".timer") && !std::getenv("SERVICE_RESULT");
}

} // namespace managed_caller

bool is_managed_caller() {
  using namespace managed_caller;
  return has_variable_of_cluster() || descends_from_cluster() || (is_in_unit_of_cluster() && !is_job_of_timer());
}

} // namespace troupe::cli
