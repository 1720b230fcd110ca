#include "tools/postgresql/server.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/limits.hpp"
#include "tools/postgresql/programs.hpp"
#include "tools/postgresql/server_files.hpp"

#include <fmt/format.h>

#include <csignal>
#include <fstream>
#include <sstream>
#include <sys/wait.h>

namespace troupe::postgresql {

using agent_call::monotonic_now, agent_call::wait_until;

enum class pid_line : std::uint8_t { pid = 0, port = 3, socket_directory = 4, status = 7 };

static std::string in_pid_file(const settings& set, pid_line wanted) {
  std::istringstream lines(read_text(set.data / "postmaster.pid"));
  std::string line;
  for (int i = 0; i <= std::to_underlying(wanted); ++i)
    if (!std::getline(lines, line)) return {};
  return std::string(trimmed(line));
}

// After a boot, the PID in the file may be that of any process.
std::optional<int> server_pid(const settings& set) {
  const auto pid = parse_integer<int>(in_pid_file(set, pid_line::pid));
  std::error_code ended;
  const bool runs = pid > 0 && fs::equivalent(fmt::format("/proc/{}/cwd", *pid), set.data, ended) &&
                    read_text(fmt::format("/proc/{}/comm", *pid)).starts_with("post");
  return runs ? pid : std::nullopt;
}

bool is_standby(const settings& set) {
  return fs::exists(set.data / "standby.signal");
}

static bool has_argument(const settings& set, const std::string& start) {
  const auto pid = server_pid(set);
  return pid && read_text(fmt::format("/proc/{}/cmdline", *pid)).contains('\0' + start);
}

bool is_own_server(const settings& set) {
  return has_argument(set, "config_file=" + settings_file(set).string());
}

bool has_raised_limits(const settings& set) {
  return has_argument(set, "max_");
}

fault server_has_ended(const settings& set, code result) {
  constexpr std::streamoff tail = 4096;
  std::ifstream log(set.log, std::ios::ate);
  log.seekg(std::max<std::streamoff>(log.tellg() - tail, 0));
  std::string cause = "see " + set.log.string();
  for (std::string line; std::getline(log, line);)
    for (const std::string_view level : {"FATAL:  ", "PANIC:  "})
      if (const auto at = line.find(level); at != std::string::npos && !line.contains("the database system is"))
        cause = line.substr(at + level.size());
  return fault("the server has ended: " + cause, result);
}

// Nothing overrides the command line. Crashes are left to the cluster, because a replica takes over sooner.
static command_line server_command(const settings& set, const command_line& more) {
  command_line out{set.bindir / "postgres", "-D", set.config};
  for (const auto& each :
       command_line{"config_file=" + settings_file(set).string(), "data_directory=" + set.data.string(),
                    "port=" + set.port, "listen_addresses=*", "hot_standby=on", "wal_log_hints=on", "fsync=on",
                    "full_page_writes=on", "synchronous_commit=on", "restart_after_crash=off",
                    "restore_command=", "primary_slot_name=", "recovery_target_timeline=latest"})
    out.append_range(command_line{"-c", each});
  for (const auto& each : more) out.append_range(command_line{"-c", each});
  return out;
}

// False: it has ended.
static bool launch(instance& self, const command_line& more, duration patience) {
  const auto& set = self.set;
  prepare_configuration(set);
  for (const char* name : {"primary_conninfo", "synchronous_standby_names"}) remove_override(set, name);
  replace_text(set.data / "standby.signal", "", durability::synced);
  fs::remove(set.data / "postmaster.pid");
  self.known.has_server = true;
  write_settings(self);
  self.save();
  const int pid = launch_program(server_command(set, more), set.log);
  const auto enough = monotonic_now() + patience;
  bool has_ended = false;
  wait_until(instant::max(), [&] {
    has_ended = ::waitpid(pid, nullptr, WNOHANG) == pid;
    return has_ended ||
           (server_pid(set) && (monotonic_now() >= enough || in_pid_file(set, pid_line::status) == "ready"));
  });
  return !has_ended;
}

// The recovery ends the server when it reads of higher limits.
void start_server(instance& self, duration patience) {
  for (auto missing = missing_limits(self.set);;) {
    command_line raised;
    for (const auto& [name, value] : missing) raised.push_back(fmt::format("{}={}", name, value));
    if (launch(self, raised, patience)) return;
    if (std::exchange(missing, missing_limits(self.set)) == missing) throw server_has_ended(self.set);
  }
}

void start_for_promotion(instance& self) {
  if (!launch(self, {"hot_standby=off"}, {})) throw server_has_ended(self.set);
}

void stop_server(const settings& set, instant deadline, duration patience) {
  const auto pid = server_pid(set);
  if (!pid) return;
  const auto has_ended = [&] { return !fs::exists(fmt::format("/proc/{}/cwd", *pid)); };
  for (const auto& [signal, until] : {std::pair{SIGINT, std::min(deadline - 8s, monotonic_now() + patience)},
                                      {SIGQUIT, deadline - 2s},
                                      {SIGKILL, deadline}}) {
    ::kill(*pid, signal);
    if (wait_until(std::max(until, monotonic_now() + 1s), has_ended)) return;
  }
  throw fault("the server cannot be killed");
}

void apply_settings(const instance& self) {
  self.save();
  write_settings(self);
  if (const auto pid = server_pid(self.set)) ::kill(*pid, SIGHUP);
}

std::string local_conninfo(const settings& set, const std::string& name) {
  return fmt::format("host='{}' port='{}' user='{}' dbname=postgres application_name={} options='-c "
                     "synchronous_commit=local -c statement_timeout=0 -c search_path=pg_catalog -c "
                     "default_transaction_read_only=off -c client_min_messages=error'",
                     in_pid_file(set, pid_line::socket_directory), in_pid_file(set, pid_line::port), set.user, name);
}

session connect_locally(const settings& set, const std::string& name) {
  const auto conninfo = local_conninfo(set, name);
  try {
    return session(conninfo);
  } catch (const fault&) {
    return session(conninfo + " replication=database");
  }
}

bool await_connections(const settings& set, instant deadline) {
  return wait_until(deadline, [&] {
    if (!server_pid(set)) throw server_has_ended(set);
    return in_pid_file(set, pid_line::status) == "ready";
  });
}

} // namespace troupe::postgresql
