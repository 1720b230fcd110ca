#include "tools/run_command/copies.hpp"

#include "tools/run_command/stop.hpp"
#include "tools/run_command/supervisor.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>

namespace troupe::run_command {

namespace copies_detail {

namespace fs = std::filesystem;

// The program may be named with or without its directory. A script follows its interpreter and one optional argument.
bool has_arguments(const fs::path& process, const std::vector<std::string>& wanted, const std::string& title) {
  std::vector<std::string> words;
  std::ifstream file(process / "cmdline");
  constexpr std::size_t interpreter_words = 2;
  for (std::string word; words.size() <= wanted.size() + interpreter_words && std::getline(file, word, '\0');)
    words.push_back(word);
  if (words.size() < wanted.size() || words.size() > wanted.size() + interpreter_words) return false;
  const auto program = words.end() - std::ssize(wanted);
  const auto name = fs::path(wanted.front()).filename().string();
  // Linux names a process after the script, and not after the interpreter. This leaves out an editor that has it open.
  return fs::path(*program).filename() == name && (program == words.begin() || name.starts_with(title)) &&
         std::equal(program + 1, words.end(), wanted.begin() + 1);
}

bool is_copy(const process_stat& p, const launch& how) {
  const fs::path process = "/proc/" + std::to_string(p.pid);
  struct stat owner{};
  std::error_code unreadable;
  return ::stat(process.c_str(), &owner) == 0 && owner.st_uid == how.runs_as.user &&
         has_arguments(process, how.arguments, p.program) &&
         fs::equivalent(process / "ns/pid", "/proc/self/ns/pid", unreadable);
}

// The supervisor has the environment of the start action. Empty if that cannot be read.
std::string resource_of(const process_stat& supervisor) {
  constexpr std::string_view prefix = "OCF_RESOURCE_INSTANCE=";
  std::ifstream file("/proc/" + std::to_string(supervisor.pid) + "/environ");
  for (std::string variable; std::getline(file, variable, '\0');)
    if (variable.starts_with(prefix)) return variable.substr(prefix.size());
  return {};
}

// `resources`: only their supervisors count. Null: all do.
std::vector<process_stat> unsupervised_processes(const std::set<std::string>* resources = nullptr) {
  auto all = agents::all_processes().value_or(std::vector<process_stat>{});
  auto supervisors = all;
  std::erase_if(supervisors, [&](const auto& p) {
    if (p.program != supervisor_name) return true;
    const auto resource = resources != nullptr ? resource_of(p) : "";
    return !resource.empty() && !resources->contains(resource);
  });
  const auto supervised = with_descendants(supervisors).value_or(all);
  std::erase_if(all, [&](const auto& p) { return std::ranges::count(supervised, p.pid, &process_stat::pid) > 0; });
  return all;
}

} // namespace copies_detail

std::optional<process_stat> find_copy(const launch& how) {
  for (const auto& p : copies_detail::unsupervised_processes())
    if (copies_detail::is_copy(p, how) && is_running(p)) return p;
  return std::nullopt;
}

std::map<std::string, process_stat> find_copies(const std::map<std::string, launch>& programs,
                                                const std::set<std::string>& resources) {
  std::map<std::string, process_stat> out;
  const auto candidates = copies_detail::unsupervised_processes(&resources);
  for (const auto& [key, how] : programs) {
    const auto name = std::filesystem::path(how.arguments.front()).filename().string();
    for (const auto& p : candidates)
      if (name.starts_with(p.program) && copies_detail::is_copy(p, how) && is_running(p)) out.emplace(key, p);
  }
  return out;
}

} // namespace troupe::run_command
