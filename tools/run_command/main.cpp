// troupe-run-command ACTION: the actions of the OCF agent ocf:troupe:command. See docs/guide/programs.md.
#include "agents/environment.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/ocf/secret_parameters.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/agent_call/variables.hpp"
#include "tools/run_command/copies.hpp"
#include "tools/run_command/stop.hpp"
#include "tools/run_command/supervisor.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <sstream>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::run_command {

using namespace std::chrono_literals;
using agent_call::action_timeout, agent_call::variable;

// An earlier exit is a failed start, so that the cluster tries another node and dependent resources do not start.
constexpr duration shortest_run = 1s;
constexpr duration longest_wait_for_exit_record = 3s;
constexpr duration kill_margin = 5s; // between SIGKILL and the timeout of the action

instant kill_time(duration timeout) {
  return agent_call::monotonic_now() + timeout - std::min(kill_margin, timeout / 2);
}

config::parameters given_parameters() {
  constexpr std::string_view prefix = "OCF_RESKEY_";
  config::parameters out;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view entry = *each;
    if (const auto end = entry.find('='); entry.starts_with(prefix) && end != std::string_view::npos)
      out.emplace(entry.substr(prefix.size(), end - prefix.size()), entry.substr(end + 1));
  }
  return out;
}

// Without the directory of the cluster commands, which the daemon has put first.
std::string search_path() {
  const auto path = variable("PATH", agents::default_path), commands = variable("HA_SBIN_DIR") + ":";
  return path.starts_with(commands) ? path.substr(commands.size()) : path;
}

std::expected<supervision, answer> read_job(const std::string& resource) {
  auto given = given_parameters();
  std::vector<std::string> secrets;
  std::istringstream secret_names(variable(agents::ocf::secret_parameters_variable));
  for (std::string name; secret_names >> name;) {
    secrets.push_back(given[name]);
    if (!name.starts_with(agents::plain_command::variable_prefix)) given[name] = config::secret_reference(name);
  }
  const auto read = agents::plain_command::read_settings(given);
  if (!read) return std::unexpected(answer{code::configured, read.error().what + "; " + read.error().fix});
  return prepare_launch(*read, search_path()).transform([&](launch how) {
    return supervision{resource, std::move(how), std::move(secrets)};
  });
}

// Only the last line before an error status is likely to be the cause, and not data that other users must not read.
std::string exit_reason(const program_exit& ended, bool has_left_processes) {
  auto reason = "the program " + exit_description(ended.wait_status);
  if (ended.wait_status == 0)
    return reason + (has_left_processes ? " and left processes behind; run it in the foreground"
                                        : "; it must keep running until it is stopped");
  const auto lines = trimmed_end(ended.last_lines, "\n");
  if (!WIFEXITED(ended.wait_status) || lines.empty()) return reason;
  return fmt::format("{}: {}", reason, lines.substr(lines.rfind('\n') + 1));
}

answer monitor(const record& state) {
  const auto found = state.read_processes();
  if (!found) return {code::generic, found.error().text};
  if (!*found) return {code::not_running};
  const processes& started = **found;
  const bool has_supervisor = is_running(started.supervisor); // first, because it ends right after the program
  if (is_running(started.program)) {
    if (has_supervisor) return {};
    return {code::generic, fmt::format("{} was killed, so the program's output is lost", supervisor_name)};
  }
  // The daemon calls as soon as the program has exited, which is before the supervisor has seen it.
  agent_call::wait_until(agent_call::monotonic_now() + std::min(longest_wait_for_exit_record, action_timeout() / 2),
                         [&] { return !is_running(started.supervisor) || state.read_exit(); });
  const auto ended = state.read_exit();
  // Without its supervisor, children of the program may be running that only a stop of the cgroup finds.
  if (!ended) return {code::generic, "the program has ended, and its exit status is unknown"};
  const auto left = with_descendants({started.supervisor});
  const bool has_left_processes = !left || left->size() > 1;
  // A probe finds an exit that happened while the daemon was down. "Not running" would discard its cause.
  const bool is_probe = variable("OCF_RESKEY_CRM_meta_interval") == "0";
  return {has_left_processes || is_probe ? code::generic : code::not_running, exit_reason(*ended, has_left_processes),
          ended->last_lines};
}

answer stop(const record& state, instant kill_at) {
  const auto stopped =
      state.read_processes()
          .and_then([&](const auto& found) { return found ? end_processes(*found, kill_at) : result<void>{}; })
          .and_then([&] { return state.remove(); });
  return stopped ? answer{} : answer{code::generic, stopped.error().text};
}

answer start(const std::string& resource, const record& state) {
  if (monitor(state).is == code::success) return {};
  if (auto cleaned = stop(state, kill_time(action_timeout() / 2)); cleaned.is != code::success) return cleaned;
  const auto job = read_job(resource);
  if (!job) return job.error();
  if (const auto made = state.create_directory(); !made) return {code::generic, made.error().text};
  if (auto launched = start_supervised(*job, state); launched.is != code::success) {
    std::ignore = state.remove();
    return launched;
  }
  agent_call::wait_until(agent_call::monotonic_now() + std::min(shortest_run, action_timeout() / 4),
                         [&] { return state.read_exit().has_value(); });
  auto result = monitor(state);
  if (result.is != code::success) result.is = code::generic;
  return result;
}

answer validate(const std::string& resource) {
  const auto job = read_job(resource);
  if (!job) return job.error();
  if (const auto copy = find_copy(job->how))
    return {code::generic,
            fmt::format("the same command runs outside the cluster, as process {}; end that process", copy->pid)};
  const auto program = enter(job->how);
  return program ? answer{} : program.error();
}

// For the daemon. `words` has the name, the user and the command line of each resource. Prints "NAME PID" lines.
void print_copies(std::span<char*> words) {
  std::map<std::string, launch> programs;
  std::set<std::string> resources;
  for (; words.size() >= 3; words = words.subspan(3)) {
    resources.insert(words[0]);
    config::parameters given{{"command", words[2]}};
    if (*words[1] != '\0') given["user"] = words[1];
    if (const auto read = agents::plain_command::read_settings(given))
      if (auto how = prepare_launch(*read, search_path())) programs.emplace(words[0], std::move(*how));
  }
  for (const auto& [resource, copy] : find_copies(programs, resources)) fmt::print("{} {}\n", resource, copy.pid);
}

answer carry_out(const std::string& action) {
  const auto resource = variable("OCF_RESOURCE_INSTANCE");
  if (resource.empty() || resource.find_first_of("/\n") != std::string::npos)
    return {code::arguments, "troupe-run-command is part of the agent ocf:troupe:command, and needs the name of a "
                             "resource in OCF_RESOURCE_INSTANCE"};
  // Beside the socket, like the daemon's own runtime files.
  const std::filesystem::path control = variable("TROUPE_CONTROL", "/run/troupe/control.sock");
  const record state(std::filesystem::absolute(control).parent_path() / "commands", resource);
  if (action == "start") return start(resource, state);
  if (action == "stop") return stop(state, kill_time(action_timeout()));
  if (action == "monitor") return monitor(state);
  if (action == "validate-all") return validate(resource);
  return {code::unimplemented, "unsupported action '" + action + "'"};
}

} // namespace troupe::run_command

int main(int argc, char** argv) {
  if (argc >= 2 && std::string_view(argv[1]) == "find-copies") {
    troupe::run_command::print_copies({argv + 2, argv + argc});
    return 0;
  }
  const auto result = troupe::run_command::carry_out(argc == 2 ? argv[1] : "");
  fmt::print("{}", result.output);
  if (!result.reason.empty()) fmt::print(stderr, "{}{}\n", troupe::agents::ocf::exit_reason_prefix, result.reason);
  return static_cast<int>(result.is);
}
