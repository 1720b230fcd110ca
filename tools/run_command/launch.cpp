#include "tools/run_command/launch.hpp"

#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <cstring>
#include <grp.h>
#include <pwd.h>
#include <sstream>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::run_command {

namespace launch_detail {

std::optional<account> account_of(const passwd* entry) {
  if (entry == nullptr) return std::nullopt;
  return account{entry->pw_name, entry->pw_dir, entry->pw_uid, entry->pw_gid};
}

std::optional<account> find_account(const std::string& user) {
  if (user.empty())
    return account_of(::getpwuid(::geteuid())).value_or(account{std::to_string(::geteuid()), "/", ::geteuid()});
  if (auto named = account_of(::getpwnam(user.c_str()))) return named;
  const auto number = parse_integer<uid_t>(user);
  return number ? account_of(::getpwuid(*number)) : std::nullopt;
}

bool switch_to(const account& to) {
  return ::initgroups(to.name.c_str(), to.group) == 0 && ::setresgid(to.group, to.group, to.group) == 0 &&
         ::setresuid(to.user, to.user, to.user) == 0;
}

// 0, or the error that execve() would give.
int execute_error(const std::string& file) {
  struct stat found{};
  if (::stat(file.c_str(), &found) != 0 || ::access(file.c_str(), X_OK) != 0) return errno;
  return S_ISREG(found.st_mode) ? 0 : EACCES;
}

// `what`: "program /usr/bin/worker". `verb`: what the user could not do with it.
std::unexpected<answer> unusable(const launch& how, const char* verb, const std::string& what, int error_number) {
  if (error_number == ENOENT) return std::unexpected(answer{code::installed, what + " does not exist"});
  return std::unexpected(
      answer{error_number == EACCES ? code::permission : code::generic,
             fmt::format("user {} cannot {} {}: {}", how.runs_as.name, verb, what, std::strerror(error_number))});
}

std::expected<std::string, answer> find_program(const launch& how) {
  const auto& name = how.arguments.front();
  if (name.find('/') != std::string::npos) {
    if (const int error_number = execute_error(name)) return unusable(how, "run", "program " + name, error_number);
    return name;
  }
  std::istringstream path(how.environment.at("PATH"));
  for (std::string directory; std::getline(path, directory, ':');)
    if (auto file = directory + "/" + name; execute_error(file) == 0) return file;
  return std::unexpected(answer{code::installed, "program " + name + " is not in PATH; install it, or write its path"});
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> out(texts.size() + 1);
  for (std::size_t i = 0; i < texts.size(); ++i) out[i] = texts[i].data();
  return out;
}

} // namespace launch_detail

std::expected<launch, answer> prepare_launch(const settings& given, const std::string& path) {
  const auto found = launch_detail::find_account(given.user);
  if (!found) return std::unexpected(answer{code::installed, "user " + given.user + " does not exist"});
  const bool is_root = ::geteuid() == 0;
  if (!is_root && found->user != ::geteuid())
    return std::unexpected(
        answer{code::permission, "cannot run the program as user " + given.user + ", because the daemon is not root"});
  launch out{given.arguments, given.directory, *found, is_root && !given.user.empty(),
             given.variables, given.open_files};
  out.environment.insert(
      {{"PATH", path}, {"HOME", found->home}, {"USER", found->name}, {"LOGNAME", found->name}, {"LANG", "C.UTF-8"}});
  return out;
}

std::expected<std::string, answer> enter(const launch& how) {
  using namespace launch_detail;
  if (const rlimit files{how.open_files, how.open_files}; how.open_files > 0 && ::setrlimit(RLIMIT_NOFILE, &files) != 0)
    return std::unexpected(answer{
        code::permission, fmt::format("this node does not allow {} open files; lower open_files, or raise the sysctl "
                                      "fs.nr_open and LimitNOFILE= of trouped.service",
                                      how.open_files)});
  if (how.switches_user && !switch_to(how.runs_as))
    return std::unexpected(
        answer{code::permission, "cannot switch to user " + how.runs_as.name + ": " + std::strerror(errno)});
  if (::chdir(how.directory.c_str()) != 0) {
    const int error_number = errno;
    return unusable(how, "enter", "directory " + how.directory, error_number);
  }
  return find_program(how);
}

// Not execvp(), which would pass a file without a #! line to a shell.
answer execute(launch how) {
  using namespace launch_detail;
  const auto file = enter(how);
  if (!file) return file.error();
  std::vector<std::string> variables;
  for (const auto& [name, value] : how.environment) variables.push_back(fmt::format("{}={}", name, value));
  ::execve(file->c_str(), pointers_to(how.arguments).data(), pointers_to(variables).data());
  const int error_number = errno;
  if (error_number == ENOENT) return {code::installed, "the interpreter of " + *file + " does not exist"};
  if (error_number == ENOEXEC) return {code::installed, *file + " is not a program; a script needs a #! line"};
  return unusable(how, "run", "program " + *file, error_number).error();
}

} // namespace troupe::run_command
