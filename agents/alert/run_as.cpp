#include "agents/alert/run_as.hpp"

#include "agents/alert/witness_user.hpp"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <grp.h>
#include <optional>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::agents::alert {

namespace run_as_detail {

constexpr std::string_view option = "--run-as-user", script_option = "--run-script-as-user";
constexpr int cannot_execute = 126;
constexpr const char* viewers_group = "troupe";

[[noreturn]] void give_up(const std::string& why) {
  std::fprintf(stderr, "%s\n", why.c_str());
  ::_exit(cannot_execute);
}

std::vector<std::string> environment_of(const passwd& user) {
  std::map<std::string_view, std::string_view> variables{
      {"HOME", user.pw_dir}, {"USER", user.pw_name}, {"LOGNAME", user.pw_name}};
  for (char** each = environ; *each != nullptr; ++each) {
    std::string_view entry = *each;
    if (!entry.starts_with(variable_prefix)) continue;
    entry.remove_prefix(variable_prefix.size());
    variables[entry.substr(0, entry.find('='))] = entry.substr(entry.find('=') + 1);
  }
  std::vector<std::string> out;
  out.reserve(variables.size());
  for (const auto& [name, value] : variables) out.push_back(std::string(name).append("=").append(value));
  return out;
}

// The group that lets a program with cluster commands open the control socket. Never another group that `viewers`
// names, such as `wheel`: that one has rights outside Troupe.
std::optional<gid_t> control_group() {
  const char* control = std::getenv((std::string(variable_prefix) + "TROUPE_CONTROL").c_str());
  struct stat file{};
  if (control == nullptr || ::stat(control, &file) != 0) return std::nullopt;
  const group* viewers = ::getgrnam(viewers_group);
  if (viewers == nullptr || viewers->gr_gid != file.st_gid) return std::nullopt;
  return file.st_gid;
}

bool add_group(std::optional<gid_t> added) {
  if (!added) return true;
  const int count = ::getgroups(0, nullptr);
  if (count < 0) return false;
  std::vector<gid_t> groups(static_cast<std::size_t>(count) + 1, *added);
  return ::getgroups(count, groups.data()) == count && ::setgroups(groups.size(), groups.data()) == 0;
}

bool switch_to(const std::string& name, uid_t user, gid_t group) {
  if (::geteuid() == user && user != 0) return true;
  return ::initgroups(name.c_str(), group) == 0 && add_group(control_group()) &&
         ::setresgid(group, group, group) == 0 && ::setresuid(user, user, user) == 0;
}

// The user of a witness cannot switch, and no user that another cluster could name as well would keep them apart.
std::string effective_name(const char* configured) {
  const passwd* own = ::geteuid() == 0 ? nullptr : ::getpwuid(::geteuid());
  return own != nullptr && std::string_view(own->pw_name).starts_with(witness_user_prefix) ? own->pw_name : configured;
}

} // namespace run_as_detail

command as_user(const std::string& user, command run) {
  const auto option = run.may_be_plain_script ? run_as_detail::script_option : run_as_detail::option;
  run.arguments.insert(run.arguments.begin(), {"/proc/self/exe", std::string(option), user});
  std::map<std::string, std::string> passed;
  for (const auto& [name, value] : run.environment) passed[std::string(variable_prefix) + name] = value;
  run.environment = std::move(passed);
  return run;
}

void run_as_user_if_requested(int argc, char** argv) {
  using namespace run_as_detail;
  if (argc < 4 || (argv[1] != option && argv[1] != script_option)) return;
  const std::string name = effective_name(argv[2]);
  const passwd* user = ::getpwnam(name.c_str());
  if (user == nullptr)
    give_up("user " + name + " does not exist on this node. Create the user, or change the key `user`");
  auto environment = environment_of(*user);
  if (!switch_to(name, user->pw_uid, user->pw_gid))
    give_up("cannot switch to user " + name + ": " + std::strerror(errno));
  std::vector<char*> pointers(environment.size() + 1);
  for (std::size_t i = 0; i < environment.size(); ++i) pointers[i] = environment[i].data();
  (argv[1] == script_option ? ::execvpe : ::execve)(argv[3], argv + 3, pointers.data());
  give_up("user " + name + " cannot run " + argv[3] + ": " + std::strerror(errno));
}

} // namespace troupe::agents::alert
