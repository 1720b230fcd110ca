#include "tools/troupe/rolling/remote.hpp"

#include "conf/toml/units.hpp"
#include "tools/client/child_process.hpp"

#include <csignal>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::cli::rolling {

constexpr duration probe_timeout = std::chrono::seconds{30};
constexpr int ssh_error = 255, signal_base = 128;

std::string shell_line(const std::vector<std::string>& words) {
  if (words.size() == 1) return words.front();
  std::string line;
  for (const auto& word : words) {
    if (!line.empty()) line += ' ';
    const bool plain = !word.empty() && std::ranges::all_of(word, [](unsigned char c) {
      return std::isalnum(c) != 0 || std::string_view("_-+=./:,@").find(static_cast<char>(c)) != std::string_view::npos;
    });
    if (!plain) line += '\'';
    for (const char c : word) line += c == '\'' ? std::string("'\\''") : std::string(1, c);
    if (!plain) line += '\'';
  }
  return line;
}

result<remote_shell> remote_shell::connect(const options& o, const node_name& node, bool is_local) {
  const auto now = settle::query<console::config_answer>(o, console::ask_config{});
  if (!now) return failure(now.error().reason);
  const auto found = std::ranges::find(now->configuration.nodes, node, &config::node::name);
  if (found == now->configuration.nodes.end()) return failure(node.text + " is no longer configured");
  remote_shell shell;
  std::string tried = "it has no address";
  for (const auto& address : found->addresses) {
    // A machine that resets closes no connection, so ssh must notice the silence.
    shell.prefix_ = {"/bin/sh",           "-c", "exec " + o.ssh + " \"$@\"", "sh",        "-o", "BatchMode=yes", "-o",
                     "ConnectTimeout=10", "-o", "ServerAliveInterval=10",    address.host};
    const auto ended = shell.run("true", probe_timeout, is_local);
    if (ended.how == remote_exit::kind::success) return shell;
    tried = "`" + o.ssh + " " + address.host + " true`: " + ended.text;
  }
  if (!is_local)
    return failure("cannot log in to " + node.text + " (" + tried +
                   "). Set up ssh without a password, or add --exclude " + node.text + ".");
  shell.prefix_ = {"/bin/sh", "-c"};
  return shell;
}

remote_exit remote_shell::run(const std::string& line, duration timeout, bool quiet) const {
  using kind = remote_exit::kind;
  const int output = quiet ? spawn_options::discard : STDERR_FILENO;
  spawn_options how{.arguments = prefix_, .input = "", .output = output, .errors = output};
  how.arguments.push_back(line);
  const auto child = spawn_child(std::move(how));
  if (!child) return {kind::failure, child.error().text};
  const auto has_exited = [&] {
    siginfo_t info{};
    const bool ended =
        ::waitid(P_PID, static_cast<id_t>(*child), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0;
    return verdict{ended ? result_kind::reached : result_kind::pending};
  };
  const bool in_time = settle::poll_until(timeout, has_exited, {}).reached();
  if (!in_time) ::kill(*child, SIGKILL);
  const auto ended = wait_for_exit(*child);
  if (!in_time) return {kind::failure, "no result after " + conf::text_of(timeout) + "; it may still be running"};
  if (ended.status == 0) return {kind::success, ended.text};
  // A shutdown may end the command before it ends the connection.
  const int status = ended.status.value_or(ssh_error);
  const bool cut = status == ssh_error || status == signal_base + SIGTERM || status == signal_base + SIGHUP ||
                   status == signal_base + SIGKILL;
  return {cut ? kind::disconnected : kind::failure, ended.text};
}

bool remote_shell::is_going_down() const {
  const auto* stays_up =
      "test ! -e /run/systemd/shutdown/scheduled && test \"$(systemctl is-system-running)\" != stopping";
  return run(stays_up, probe_timeout, true).how != remote_exit::kind::success;
}

} // namespace troupe::cli::rolling
