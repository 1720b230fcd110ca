#include "tools/troupe/setup/daemon_control.hpp"

#include "actors/env/posix_host.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/child_process.hpp"
#include "tools/troupe/setup/network.hpp"
#include "tools/troupe/setup/queries.hpp"
#include "tools/troupe/takeover/guard.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sys/wait.h>

namespace troupe::cli::setup {

namespace daemon_detail {

bool systemctl(std::vector<std::string> arguments, int errors = spawn_options::inherit) {
  arguments.insert(arguments.begin(), {"/usr/bin/env", "systemctl", "--quiet"});
  auto child = spawn_child({.arguments = arguments, .input = "", .output = spawn_options::discard, .errors = errors});
  return child && wait_for_exit(*child).status == 0;
}

bool has_unit(const local_node& node) {
  return !node.unit.empty() && systemctl({"cat", node.unit}, spawn_options::discard);
}

std::string log_hint(const local_node& node) {
  return has_unit(node) ? "See `journalctl -u " + node.unit + "`." : "See " + node.log + ".";
}

result<std::string> find_daemon() {
  std::error_code unknown;
  auto here = std::filesystem::read_symlink("/proc/self/exe", unknown).parent_path();
  for (const auto& directory : {here, here.parent_path() / "sbin", {"/usr/local/sbin"}, {"/usr/sbin"}})
    if (auto path = directory / "trouped"; path.is_absolute() && ::access(path.c_str(), X_OK) == 0)
      return path.string();
  return failure("trouped is not installed. Install the package troupe-server.");
}

result<pid_t> spawn_daemon(const local_node& node) {
  auto program = find_daemon();
  if (!program) return std::unexpected(program.error());
  agents::descriptor log(::open(node.log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!log) return failure("cannot open " + node.log + ": " + std::strerror(errno));
  std::error_code ignored;
  std::filesystem::current_path("/", ignored); // the daemon must not keep a file system busy
  auto child = spawn_child({.arguments = {*program, "--config", node.file},
                            .input = "",
                            .output = log.get(),
                            .errors = log.get(),
                            .own_session = true});
  if (!child) return failure("cannot start " + *program + ": " + child.error().text);
  fmt::print(stderr,
             "Starting trouped without systemd (pid {}, log {}). Have your init system run `{} --config {}` at boot.\n",
             *child, node.log, *program, node.file);
  return child;
}

// A daemon holds this lock for longer than it answers on its socket.
bool data_is_locked(const local_node& node) {
  agents::descriptor fd(::open((node.settings.data + "/.lock").c_str(), O_RDWR | O_NOFOLLOW | O_CLOEXEC));
  return fd && ::lockf(fd.get(), F_TEST, 0) != 0;
}

} // namespace daemon_detail

bool is_running(const local_node& node) {
  return daemon_detail::data_is_locked(node);
}

result<void> check_can_start(const local_node& node) {
  using namespace daemon_detail;
  if (is_running(node)) return {};
  if (query_status(node.daemon))
    return failure("a trouped with other settings is running at " + node.settings.control + ". Stop it first.");
  if (auto program = find_daemon(); !program && !has_unit(node)) return std::unexpected(program.error());
  if (auto host = env::read_host(node.settings.machine_id); !host) return std::unexpected(host.error());
  for (const auto& a : node.settings.listen)
    if (auto usable = check_can_listen(a); !usable) return usable;
  return {};
}

result<void> start_daemon(const local_node& node) {
  using namespace daemon_detail;
  auto not_started = [&] { return failure("trouped did not start. " + log_hint(node)); };
  result<pid_t> child = 0;
  if (has_unit(node)) {
    // A member's unit may have been disabled on purpose.
    if (!node.is_member() && !systemctl({"enable", node.unit})) return failure("cannot enable " + node.unit);
    if (!is_running(node) && !systemctl({"start", node.unit})) return not_started();
  } else if (!is_running(node)) {
    child = spawn_daemon(node);
    if (!child) return std::unexpected(child.error());
  }
  bool answers = false;
  poll_until(std::chrono::seconds{node.daemon.wait}, [&] {
    answers = query_status(node.daemon).has_value();
    return answers || (*child != 0 && ::waitpid(*child, nullptr, WNOHANG) != 0);
  });
  if (!answers) return not_started();
  return {};
}

result<void> resume_member(const local_node& node) {
  if (is_running(node)) return {};
  if (node.text != node.old_text)
    return failure(fmt::format("{} has data of cluster {}, but {} is missing or incomplete. Restore the file, or empty "
                               "the directory to discard that cluster.",
                               node.settings.data, node.cluster, node.file));
  return takeover::check_pacemaker_inactive().and_then([&] { return start_daemon(node); });
}

result<void> stop_daemon(const local_node& node) {
  using namespace daemon_detail;
  if (has_unit(node)) systemctl({"stop", node.unit});
  auto has_stopped = [&] {
    if (!is_running(node)) return true;
    ask(node.daemon, console::leave{}); // the daemon may exit before it answers
    return false;
  };
  if (poll_until(std::chrono::seconds{node.daemon.wait}, has_stopped)) return {};
  return failure("trouped must be restarted, but does not stop. Stop it, and run this command again.");
}

result<console::node_status> wait_until_online(const local_node& node) {
  result<console::node_status> status;
  if (poll_until(std::chrono::seconds{node.daemon.wait}, [&] { return is_online(status = query_status(node.daemon)); }))
    return status;
  auto cause = fmt::format("Check that the cluster has quorum, and that port {} is open for UDP and TCP.",
                           node.addresses.front().port);
  if (!status)
    cause = "The daemon does not answer.";
  else if (!status->kept_out.empty())
    cause = "Cause: " + status->kept_out + ".";
  return failure(fmt::format("{} is configured, but not online after {} s. {} {}", node.settings.name.text,
                             node.daemon.wait, cause, daemon_detail::log_hint(node)));
}

} // namespace troupe::cli::setup
