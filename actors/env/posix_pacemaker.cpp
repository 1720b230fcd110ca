#include "actors/env/posix_pacemaker.hpp"

#include "actors/env/posix_sampler.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <fstream>

namespace troupe::env {

namespace pacemaker_detail {

namespace fs = std::filesystem;

constexpr std::chrono::seconds min_scan_interval{10};

bool any_entry(const fs::path& directory, const std::function<bool(const fs::path&)>& matches) {
  std::error_code failed;
  for (fs::directory_iterator at(directory, failed); !failed && at != fs::directory_iterator(); at.increment(failed))
    if (matches(at->path())) return true;
  return false;
}

// Agents and tools also run the daemons' programs to ask a question, as in `pacemakerd -$`.
// The scripts in pacemaker-command and takeover/pacemaker_control.cpp make the same distinction.
bool runs_as_daemon(const fs::path& process) {
  constexpr std::array queries{"-$", "--version", "-F", "--features", "metadata"};
  std::ifstream arguments(process / "cmdline");
  bool alive = false; // an exiting process and a zombie have no arguments
  for (std::string word; std::getline(arguments, word, '\0'); alive = true)
    if (std::find(queries.begin(), queries.end(), word) != queries.end()) return false;
  return alive;
}

// Empty: the process is no part of Pacemaker.
std::string unit_of(const fs::path& process) {
  if (process.filename().string().find_first_not_of("0123456789") != std::string::npos) return {};
  std::string line;
  std::getline(std::ifstream(process / "comm"), line);
  // The kernel keeps 15 characters. The controller survives a killed pacemakerd.
  const bool remote = line == "pacemaker-remot" || line == "pacemaker_remot";
  if (line != "pacemakerd" && line != "pacemaker-contr" && line != "crmd" && !remote) return {};
  if (!runs_as_daemon(process)) return {};
  for (std::ifstream status(process / "status"); std::getline(status, line);) {
    if (line.starts_with("NSpid:") && std::ranges::count(line, '\t') == 1) // one number per PID namespace
      return remote ? "pacemaker_remote" : "pacemaker";
  }
  return {};
}

bool is_enabled(const std::string& unit) {
  std::error_code ignored;
  const fs::path units = "/etc/systemd/system";
  if (!fs::exists("/run/systemd/system", ignored)) return false; // see sd_booted(3)
  if (fs::read_symlink(units / unit, ignored) == "/dev/null") return false;
  return any_entry(units, [&](const fs::path& links) {
    return links.stem().extension() == ".target" && fs::exists(links / unit, ignored);
  });
}

} // namespace pacemaker_detail

pacemaker_presence detect_pacemaker() {
  using namespace pacemaker_detail;
  pacemaker_presence found;
  any_entry("/proc", [&](const auto& process) {
    found.running = unit_of(process);
    return !found.running.empty();
  });
  for (const std::string unit : {"pacemaker_remote", "pacemaker"})
    if (is_enabled(unit + ".service")) found.enabled = unit;
  // Read last: the file is created before Pacemaker is stopped, so no scan misses both.
  std::error_code ignored;
  found.takeover_unfinished = fs::exists(unfinished_takeover_file, ignored);
  return found;
}

pacemaker_reader watch_pacemaker() {
  return sample_in_background<pacemaker_presence>(detect_pacemaker, pacemaker_detail::min_scan_interval);
}

} // namespace troupe::env
