#include "tools/troupe/rolling/remote.hpp"

#include <unistd.h>

namespace troupe::cli::rolling {

result<remote_shell> remote_shell::connect(const options& o, const node_name& node, bool is_local) {
  const auto now = settle::query<console::config_answer>(o, console::ask_config{});
  if (!now) return failure(now.error().reason);
  const auto found = std::ranges::find(now->configuration.nodes, node, &config::node::name);
  if (found == now->configuration.nodes.end()) return failure(node.text + " is no longer configured");
  std::vector<std::string> hosts;
  for (const auto& address : found->addresses) hosts.push_back(address.host);
  auto login = find_login(o.ssh, hosts);
  // The host key may be known only by the node's name. The name is not resolved, because it could be another machine's.
  if (!login)
    if (auto by_name = find_login(o.ssh + " -o HostKeyAlias=" + node.text, hosts)) login = std::move(by_name);
  if (!login && !is_local)
    return failure("cannot log in to " + node.text + " (" + login.error().text +
                   "). Set up ssh without a password, or add --exclude " + node.text + ".");
  remote_shell shell;
  shell.target_ = login.value_or(ssh_target{});
  return shell;
}

remote_exit remote_shell::run(const std::string& line, duration timeout) const {
  auto ended =
      run_remote(target_, {.line = line, .timeout = timeout, .output = STDERR_FILENO, .errors = STDERR_FILENO});
  if (ended.how != remote_exit::kind::timeout) return ended;
  return {remote_exit::kind::failure, ended.text + "; it may still be running"};
}

bool remote_shell::is_going_down() const {
  const auto* stays_up =
      "test ! -e /run/systemd/shutdown/scheduled && test \"$(systemctl is-system-running)\" != stopping";
  return !run_remote(target_, {.line = stays_up}).succeeded();
}

} // namespace troupe::cli::rolling
