// The one way in which a client program starts another program. The daemon uses agents/runner instead.
#pragma once

#include "agents/runner/descriptor.hpp"
#include "messages/types/result.hpp"

#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace troupe::cli {

struct spawn_options {
  static constexpr int inherit = -1;
  static constexpr int discard = -2;

  std::vector<std::string> arguments{};
  std::string program{};                                 // a path; empty: arguments[0]. PATH is not searched.
  std::optional<std::vector<std::string>> environment{}; // NAME=VALUE; unset: inherited
  std::optional<std::string> input{};                    // must fit in a pipe; unset: standard input is inherited
  int output = inherit;                                  // a file descriptor, `inherit` or `discard`
  int errors = inherit;
  bool own_group = false;   // start a new process group, so that kill(-pid) reaches the child's children
  bool own_session = false; // for a daemon, which must outlive the terminal
};

struct pipe_ends {
  agents::descriptor reader, writer;
};

struct child_exit {
  std::optional<int> status{}; // unset: killed by a signal, or the status is unavailable
  std::string text{};          // "exit status 3", "killed by signal 9"
};

// Both ends are closed on exec.
result<pipe_ends> make_pipe();

// The caller must pass the result to wait_for_exit().
result<pid_t> spawn_child(spawn_options options);

// Blocks until the child has exited.
child_exit wait_for_exit(pid_t child);

} // namespace troupe::cli
