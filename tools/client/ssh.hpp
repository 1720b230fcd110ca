// The one way in which a client program runs a shell command on a node.
#pragma once

#include "messages/types/time.hpp"
#include "tools/client/child_process.hpp"

namespace troupe::cli {

inline constexpr const char* default_ssh = "ssh";
inline constexpr std::chrono::seconds ssh_probe_timeout{30};

struct ssh_target {
  std::string destination{};         // empty: a shell on this machine
  std::string program = default_ssh; // a shell command, such as "ssh -l admin"
};

enum class ssh_terminal : std::uint8_t { as_configured, no, yes };

// The arguments of a process that runs `line` on the target. It never asks for a password.
std::vector<std::string> ssh_arguments(const ssh_target& target, const std::string& line,
                                       ssh_terminal terminal = ssh_terminal::as_configured);

struct remote_call {
  std::string line{};
  duration timeout = ssh_probe_timeout;
  std::string input{};
  int output = spawn_options::discard;
  std::optional<int> errors{}; // unset: the end of standard error becomes the text of a failure
  ssh_terminal terminal = ssh_terminal::as_configured;
  bool interruptible = true; // false: Ctrl-C does not reach the command, and the timeout also ends its children
};

struct remote_exit {
  enum class kind : std::uint8_t { success, failure, timeout, disconnected } how{};
  std::string text{};
  [[nodiscard]] bool succeeded() const { return how == kind::success; }
};

remote_exit run_remote(const ssh_target& target, const remote_call& call);

// The first destination that accepts a login. The error is that of the first one.
result<ssh_target> find_login(const std::string& program, const std::vector<std::string>& destinations);

} // namespace troupe::cli
