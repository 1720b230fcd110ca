// Runs shell scripts on this node, or on another node over ssh.
#pragma once

#include "tools/client/ssh.hpp"
#include "tools/troupe/takeover/failure.hpp"

#include <vector>

namespace troupe::cli::takeover {

inline constexpr std::size_t max_script_output = std::size_t{256} << 20; // a whole CIB
inline constexpr std::chrono::seconds query_timeout{60};

struct host {
  std::string name{};
  ssh_target login{};
};

// Tries the address first. known_hosts or ssh_config may only know the name. The login must be root, or have sudo.
result<host> reach(const std::string& ssh, const std::string& name, const std::string& address);

// A command line for any login shell that runs `command` as root.
std::string as_root(const std::string& command);

// Returns the standard output. The script runs as root, ends at its first failing command, and finds Pacemaker's own
// commands even if Troupe's package has replaced them. It travels on standard input, so `ps` does not show it.
result<std::string> run_script(const host& on, const std::string& script, duration timeout = query_timeout);

// For scripts that change the node. Waits for a script that an interrupted run has left behind there.
std::string with_lock(const std::string& script);
void change(const host& on, const std::string& script, duration timeout);

std::string first_line(const std::string& text);

} // namespace troupe::cli::takeover
